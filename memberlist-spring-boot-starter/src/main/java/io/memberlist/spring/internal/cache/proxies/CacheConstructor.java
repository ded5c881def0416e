package io.memberlist.spring.internal.cache.proxies;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.core.serializer.support.SerializationDelegate;

/**
 * Instantiates the proxy of a Spring cache through that cache's constructor, to set the final
 * fields that its final methods read. Classes are given by name, because most are optional.
 */
final class CacheConstructor {

  /** A cache class, and the getters that supply a constructor's arguments, in order. */
  private record Signature(String type, List<String> getters) {
    Signature(String type, String... getters) {
      this("org.springframework." + type, List.of(getters));
    }
  }

  private static final String NULLS = "isAllowNullValues";

  /** The first that works is used. {@code getAsyncCache} throws for a synchronous cache. */
  private static final List<Signature> SIGNATURES =
      List.of(
          new Signature("cache.support.AbstractValueAdaptingCache", NULLS),
          new Signature("cache.concurrent.ConcurrentMapCache", "getName", "getNativeCache", NULLS),
          new Signature("cache.caffeine.CaffeineCache", "getName", "getAsyncCache", NULLS),
          new Signature("cache.caffeine.CaffeineCache", "getName", "getNativeCache", NULLS),
          new Signature("cache.jcache.JCacheCache", "getNativeCache", NULLS),
          new Signature("cache.transaction.TransactionAwareCacheDecorator", "getTargetCache"),
          new Signature(
              "data.redis.cache.RedisCache", "getName", "getNativeCache", "getCacheConfiguration"));

  /**
   * A placeholder that makes the proxy's {@code isStoreByValue} return true. It is never called,
   * because the proxied cache serialises the values.
   */
  private static final SerializationDelegate BY_VALUE =
      new SerializationDelegate(ClassLoader.getPlatformClassLoader());

  private final List<Method> getters = new ArrayList<>();
  private final Constructor<?> constructor;

  private CacheConstructor(Class<?> base, Class<?> proxy, List<String> names)
      throws NoSuchMethodException {
    var types = new ArrayList<Class<?>>();
    for (var name : names) {
      var getter = base.getMethod(name);
      getters.add(getter);
      types.add(getter.getReturnType());
    }
    if (base == ConcurrentMapCache.class) {
      types.add(SerializationDelegate.class);
    }
    constructor = proxy.getConstructor(types.toArray(Class<?>[]::new));
  }

  /** Returns the known constructors for a proxy that extends {@code base}. */
  static List<CacheConstructor> of(Class<?> base, Class<?> proxy) {
    try {
      var all = new ArrayList<CacheConstructor>();
      for (var signature : SIGNATURES) {
        if (signature.type.equals(base.getName())) {
          all.add(new CacheConstructor(base, proxy, signature.getters));
        }
      }
      return all;
    } catch (NoSuchMethodException _) {
      return List.of();
    }
  }

  /**
   * Creates a proxy, or returns null if a getter or the constructor throws. For example, the
   * constructor rejects the nulls that a mocked cache returns.
   */
  @Nullable Object newProxy(Object target) {
    var arguments = new @Nullable Object[constructor.getParameterCount()];
    try {
      for (int i = 0; i < getters.size(); i++) {
        arguments[i] = getters.get(i).invoke(target);
      }
      if (arguments.length > getters.size() && ((ConcurrentMapCache) target).isStoreByValue()) {
        arguments[getters.size()] = BY_VALUE;
      }
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException _) {
      return null;
    }
  }
}
