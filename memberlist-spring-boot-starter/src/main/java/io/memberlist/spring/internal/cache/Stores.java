package io.memberlist.spring.internal.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.util.ClassUtils;

/** Looks into the native store of a cache. Works without any of the libraries that it knows. */
final class Stores {

  private static final boolean CAFFEINE =
      ClassUtils.isPresent(
          "com.github.benmanes.caffeine.cache.Cache", Stores.class.getClassLoader());

  private static final boolean JCACHE = !present("javax.cache.Cache").isEmpty();

  private static final List<Class<?>> CAFFEINE_CACHES =
      present("org.springframework.cache.caffeine.CaffeineCache");

  private static final List<Class<?>> JCACHE_CACHES =
      present("org.springframework.cache.jcache.JCacheCache");

  private static final List<Class<?>> LOCAL_MANAGERS =
      present(
          ConcurrentMapCacheManager.class.getName(),
          "org.springframework.cache.caffeine.CaffeineCacheManager",
          "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager");

  /** Spring's caches and native stores whose entries all instances see. */
  private static final List<Class<?>> SHARED =
      present(
          "org.springframework.data.redis.cache.RedisCache",
          "org.springframework.data.couchbase.cache.CouchbaseCache",
          "com.hazelcast.spring.cache.HazelcastCache",
          "com.hazelcast.core.DistributedObject",
          "org.redisson.spring.cache.RedissonCache");

  private Stores() {}

  /** Returns those of the public types of optional libraries that the application has. */
  static List<Class<?>> present(String... names) {
    var types = new ArrayList<Class<?>>();
    for (var name : names) {
      try {
        types.add(ClassUtils.forName(name, Stores.class.getClassLoader()));
      } catch (ClassNotFoundException | LinkageError absent) {
        // No cache can have that type.
      }
    }
    return List.copyOf(types);
  }

  /** Runs for every hit of a cache that is not shared, so it allocates nothing. */
  static boolean isAny(List<Class<?>> types, @Nullable Object object) {
    for (int i = 0; i < types.size(); i++) {
      if (types.get(i).isInstance(object)) {
        return true;
      }
    }
    return false;
  }

  /** A cache of another class may keep entries elsewhere too, whatever its native store is. */
  static boolean isLocal(Cache cache) {
    return isAny(CAFFEINE_CACHES, cache)
        || (cache instanceof ConcurrentMapCache && !isShared(cache))
        || (JCACHE && isAny(JCACHE_CACHES, cache) && JCaches.isLocal(cache.getNativeCache()));
  }

  static boolean isShared(Cache cache) {
    return isAny(SHARED, cache)
        || isAny(SHARED, cache instanceof ConcurrentMapCache map ? map.getNativeCache() : null)
        || (JCACHE && isAny(JCACHE_CACHES, cache) && JCaches.isShared(cache.getNativeCache()));
  }

  static boolean createsLocalCaches(CacheManager manager) {
    return isAny(LOCAL_MANAGERS, manager);
  }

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
