package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleKey;

/** Registers hints for native images, in which shared caches are JDK proxies. */
final class CacheRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    var reflection = hints.reflection();
    for (var role : List.of(Cache.class, CacheManager.class, CacheResolver.class)) {
      hints.proxies().registerJdkProxy(role, Intercepted.class);
      reflection.registerType(role, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    reflection.registerType(SimpleKey.class, type -> type.withField("params"));
    reflection.registerType(
        CacheAspectSupport.class,
        type -> type.withMethod("clearMetadataCache", List.of(), ExecutableMode.INVOKE));
  }
}
