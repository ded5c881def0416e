package io.memberlist.spring.internal.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.util.ClassUtils;

/** Looks into the native store of a cache. Works without Caffeine. */
final class Stores {

  private static final boolean CAFFEINE =
      ClassUtils.isPresent(
          "com.github.benmanes.caffeine.cache.Cache", Stores.class.getClassLoader());

  private Stores() {}

  /** Returns null unless the store is a map or Caffeine's. */
  static @Nullable Map<?, ?> entries(Cache cache) {
    var store = cache.getNativeCache();
    return store instanceof Map<?, ?> map ? map : CAFFEINE ? Caffeine.asMap(store) : null;
  }

  /** A subclass does not count, since it may keep entries elsewhere too. */
  static boolean isMapOrCaffeine(Cache cache) {
    return cache.getClass() == ConcurrentMapCache.class
        || cache.getClass().getName().equals("org.springframework.cache.caffeine.CaffeineCache");
  }

  /** Returns whether {@link #entries} is all that a cache holds, and it loads nothing by itself. */
  static boolean isPlain(Cache cache) {
    return isMapOrCaffeine(cache)
        && (cache instanceof ConcurrentMapCache || Caffeine.isPlain(cache));
  }

  /** Loaded only if Caffeine is present. */
  private static final class Caffeine {
    static @Nullable Map<?, ?> asMap(Object store) {
      return store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> cache
          ? cache.asMap()
          : null;
    }

    static boolean isPlain(Cache cache) {
      var store = cache.getNativeCache();
      return !(store instanceof LoadingCache) && !store.getClass().getName().contains("Async");
    }
  }
}
