package io.memberlist.spring.internal.cache;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.util.ClassUtils;

/**
 * Classifies caches as local or as shared stores, by their class and native store. All the cache
 * libraries that it recognises are optional.
 */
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

  /** The Spring cache classes and native store classes whose entries all instances share. */
  private static final List<Class<?>> SHARED =
      present(
          "org.springframework.data.redis.cache.RedisCache",
          "org.springframework.data.couchbase.cache.CouchbaseCache",
          "com.hazelcast.spring.cache.HazelcastCache",
          "com.hazelcast.core.DistributedObject",
          "org.redisson.spring.cache.RedissonCache");

  private static final List<Class<?>> EHCACHES =
      present("org.ehcache.Cache", "net.sf.ehcache.Ehcache");

  private Stores() {}

  /** Loads the named classes, skipping those that are not on the class path. */
  static List<Class<?>> present(String... names) {
    var types = new ArrayList<Class<?>>();
    for (var name : names) {
      try {
        types.add(ClassUtils.forName(name, Stores.class.getClassLoader()));
      } catch (ClassNotFoundException | LinkageError _) {
        // The library is absent, so no cache can have this type.
      }
    }
    return List.copyOf(types);
  }

  /**
   * Returns whether the object has one of the types. Allocates nothing, as it runs on cache hits.
   */
  static boolean isAny(List<Class<?>> types, @Nullable Object object) {
    for (int i = 0; i < types.size(); i++) {
      if (types.get(i).isInstance(object)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a cache is known to be local. A cache of an unknown class does not count, even
   * with a local native store, because it may also keep entries elsewhere.
   */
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

  /** Returns the cache's entries, or null unless its native store is a map or a Caffeine cache. */
  static @Nullable Map<?, ?> entries(Cache cache) {
    var store = storeOf(cache);
    return store instanceof Map<?, ?> map ? map : CAFFEINE ? Caffeine.asMap(store) : null;
  }

  /** Returns the native store, or the cache itself if an application's class does not show one. */
  private static Object storeOf(Cache cache) {
    try {
      return cache.getNativeCache();
    } catch (UnsupportedOperationException _) {
      return cache;
    }
  }

  /** Returns whether a {@linkplain #isLocal local} cache has the key, without loading it. */
  static boolean contains(Cache cache, Object key) {
    var entries = entries(cache);
    return entries != null
        ? entries.containsKey(key)
        : JCACHE && JCaches.contains(cache.getNativeCache(), key);
  }

  /** Returns the cache's keys, or null if they cannot be listed. */
  static @Nullable Stream<?> keys(Cache cache) {
    var entries = entries(cache);
    if (entries != null) {
      return entries.keySet().stream();
    }
    return JCACHE ? JCaches.keys(storeOf(cache)) : null;
  }

  /** Returns whether a cache is known to be local, and to load a missing entry by itself. */
  static boolean hasLoader(Cache cache) {
    return isLocal(cache)
        && ((CAFFEINE && Caffeine.hasLoader(cache))
            || (JCACHE && JCaches.readsThrough(cache.getNativeCache())));
  }

  /**
   * Returns whether the native store of a cache of any class is in this process. Only the JDK's
   * maps count, because the clients of data grids are maps too.
   */
  static boolean hasLocalStore(Cache cache) {
    var store = storeOf(cache);
    return (store instanceof Map && store.getClass().getName().startsWith("java."))
        || (CAFFEINE && Caffeine.asMap(store) != null)
        || isAny(EHCACHES, store)
        || (JCACHE && JCaches.isLocal(store));
  }

  /**
   * Returns whether this is exactly Spring's map or Caffeine cache. A subclass may also keep
   * entries elsewhere.
   */
  static boolean isMapOrCaffeine(Cache cache) {
    return cache.getClass() == ConcurrentMapCache.class
        || cache.getClass().getName().equals("org.springframework.cache.caffeine.CaffeineCache");
  }

  /**
   * Returns whether {@link #entries} shows the cache's entire content and the cache never loads
   * values itself.
   */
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

    static boolean hasLoader(Cache cache) {
      return cache.getNativeCache() instanceof LoadingCache;
    }

    static boolean isPlain(Cache cache) {
      var store = cache.getNativeCache();
      return !(store instanceof LoadingCache) && !store.getClass().getName().contains("Async");
    }
  }
}
