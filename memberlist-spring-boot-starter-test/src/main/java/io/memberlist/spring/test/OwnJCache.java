package io.memberlist.spring.test;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;

/**
 * Gives an instance its own JCache providers, of which there is one set for each context class
 * loader. With the first instance's, it would share that one's entries, and close its caches when
 * it stops. Only beans that look providers up are created with another loader, because a proxy that
 * is defined there cannot see an application's package-private types.
 */
final class OwnJCache implements InstantiationAwareBeanPostProcessor {

  private static final Set<String> USERS =
      Set.of(
          "javax.cache.CacheManager",
          "org.springframework.cache.CacheManager",
          "jakarta.persistence.EntityManagerFactory",
          "org.springframework.orm.jpa.EntityManagerFactoryInfo");

  private final ClassLoader own;
  private final Map<String, Optional<ClassLoader>> replaced = new ConcurrentHashMap<>();

  OwnJCache(ClassLoader parent) {
    own = new ClassLoader(parent) {};
  }

  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    if (usesProviders(type)) {
      var thread = Thread.currentThread();
      replaced.putIfAbsent(name, Optional.ofNullable(thread.getContextClassLoader()));
      thread.setContextClassLoader(own);
    }
    return null;
  }

  private static boolean usesProviders(Class<?> type) {
    return USERS.contains(type.getName())
        || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(OwnJCache::usesProviders);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    var earlier = replaced.remove(name);
    if (earlier != null) {
      Thread.currentThread().setContextClassLoader(earlier.orElse(null));
    }
    return bean;
  }
}
