package io.memberlist.spring.internal.cache.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NullValue;
import org.springframework.util.ClassUtils;

/**
 * Recognises caches, managers and native stores by their classes. All the libraries that it knows
 * are optional.
 */
public final class Stores {

  static final List<Class<?>> CAFFEINE = present("com.github.benmanes.caffeine.cache.Cache");
  public static final List<Class<?>> JCACHE = present("javax.cache.Cache");
  static final List<Class<?>> EHCACHE = present("org.ehcache.Cache");

  private static final List<Class<?>> CAFFEINE_CACHES =
      present("org.springframework.cache.caffeine.CaffeineCache");

  private static final List<Class<?>> CAFFEINE_MANAGERS =
      present("org.springframework.cache.caffeine.CaffeineCacheManager");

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

  private Stores() {}

  /** Loads the named classes, skipping those that are not on the class path. */
  public static List<Class<?>> present(String... names) {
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
  public static boolean isAny(List<Class<?>> types, @Nullable Object object) {
    for (int i = 0; i < types.size(); i++) {
      if (types.get(i).isInstance(object)) {
        return true;
      }
    }
    return false;
  }

  public static boolean isOfJdk(Class<?> type) {
    var loader = type.getClassLoader();
    return loader == null || loader == ClassLoader.getPlatformClassLoader();
  }

  /**
   * Returns whether a cache is known to be local. One of an unknown class does not count, even with
   * a local native store, because it may change the keys or also keep entries elsewhere.
   */
  public static boolean isLocal(Cache cache) {
    return isAny(CAFFEINE_CACHES, cache)
        || (cache instanceof ConcurrentMapCache && !isShared(cache))
        || (isAny(JCACHE_CACHES, cache) && Store.of(cache).isLocal());
  }

  /**
   * Returns whether two objects are of one class and show the same store, as those of a manager
   * that returns a new decorator for each call.
   */
  @SuppressWarnings("ReferenceEquality") // Two maps with equal entries are two stores.
  public static boolean areTwins(Cache one, Cache other) {
    var store = nativeOf(one);
    return one != other
        && one.getClass() == other.getClass()
        && store != null
        && store == nativeOf(other);
  }

  static boolean isShared(Cache cache) {
    return isAny(SHARED, cache)
        || isAny(SHARED, cache instanceof ConcurrentMapCache map ? map.getNativeCache() : null)
        || (!JCACHE.isEmpty()
            && isAny(JCACHE_CACHES, cache)
            && JCaches.isShared(cache.getNativeCache()));
  }

  /** Returns whether a class belongs to Hazelcast or Redisson, or extends one that does. */
  public static boolean isOfDataGrid(@Nullable Class<?> type) {
    return type != null
        && (type.getName().startsWith("com.hazelcast.")
            || type.getName().startsWith("org.redisson.")
            || isOfDataGrid(type.getSuperclass()));
  }

  public static boolean createsLocalCaches(CacheManager manager) {
    return isAny(LOCAL_MANAGERS, manager);
  }

  /** Removes a cache from one of Spring's managers of maps or Caffeine. No other has a method. */
  static void removeIfPossible(CacheManager manager, String cache) {
    if (manager instanceof ConcurrentMapCacheManager maps) {
      maps.removeCache(cache);
    } else if (isAny(CAFFEINE_MANAGERS, manager)) {
      ((CaffeineCacheManager) manager).removeCache(cache);
    }
  }

  /** Returns the native store, also if a decorator names the cache inside it as its store. */
  static @Nullable Object nativeOf(Cache cache) {
    try {
      var store = cache.getNativeCache();
      return store instanceof Cache inner && inner != cache ? nativeOf(inner) : store;
    } catch (RuntimeException _) {
      return cache; // It shows none, or only to a thread that has a tenant.
    }
  }

  /**
   * Returns whether this is exactly Spring's map or Caffeine cache. A subclass may also keep
   * entries elsewhere.
   */
  public static boolean isMapOrCaffeine(Cache cache) {
    return cache.getClass() == ConcurrentMapCache.class
        || cache.getClass().getName().equals("org.springframework.cache.caffeine.CaffeineCache");
  }

  /** Returns whether the native store holds the very objects that were put. */
  public static boolean showsValues(Cache cache) {
    return isMapOrCaffeine(cache)
        && !(cache instanceof ConcurrentMapCache map && map.isStoreByValue());
  }

  /**
   * Returns the entry of a local cache without loading it, or null. That counts as a hit unless the
   * cache {@link #showsValues}.
   */
  public static Cache.@Nullable ValueWrapper peek(Cache cache, Object key) {
    var store = Store.of(cache);
    if (showsValues(cache) && store instanceof Store.OfMap map) {
      var value = map.quietly().apply(key);
      return value == null ? null : () -> value instanceof NullValue ? null : value;
    }
    try {
      return store.isLocal() && store.contains(key) ? cache.get(key) : null;
    } catch (RuntimeException _) {
      return null; // A disk tier may hold an entry that this version cannot read.
    }
  }

  /** Returns the entries of a map or Caffeine cache that stores no futures, and otherwise null. */
  public static @Nullable Map<?, ?> entries(Cache cache) {
    return isMapOrCaffeine(cache)
            && !cache.getNativeCache().getClass().getName().contains("Async")
            && Store.of(cache) instanceof Store.OfMap map
        ? map.entries()
        : null;
  }
}
