package io.memberlist.spring.internal.cache;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.core.serializer.support.SerializationDelegate;

/**
 * Instantiates the proxy of a Spring cache through that cache's constructor, to set the final
 * fields that its final methods read. Classes are given by name, because most are optional.
 */
final class CacheConstructor {

  /** For each cache class, the getters that supply its constructor's arguments, in order. */
  private static final Map<String, List<String>> GETTERS =
      Map.of(
          "org.springframework.cache.support.AbstractValueAdaptingCache",
          List.of("isAllowNullValues"),
          "org.springframework.cache.concurrent.ConcurrentMapCache",
          List.of("getName", "getNativeCache", "isAllowNullValues"),
          "org.springframework.cache.caffeine.CaffeineCache",
          List.of("getName", "getNativeCache", "isAllowNullValues"),
          "org.springframework.cache.jcache.JCacheCache",
          List.of("getNativeCache", "isAllowNullValues"),
          "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
          List.of("getTargetCache"),
          "org.springframework.data.redis.cache.RedisCache",
          List.of("getName", "getNativeCache", "getCacheConfiguration"));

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

  /** Returns the constructor for a proxy that extends {@code base}, or null if none is known. */
  static @Nullable CacheConstructor of(Class<?> base, Class<?> proxy) {
    var names = GETTERS.get(base.getName());
    try {
      return names == null ? null : new CacheConstructor(base, proxy, names);
    } catch (NoSuchMethodException e) {
      return null;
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
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }
}
