package io.memberlist.spring.internal.cache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.ClassUtils;

/** Everything that this instance caches under one shared name, in whichever manager. */
final class SharedCache {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final boolean CAFFEINE =
      ClassUtils.isPresent(
          "com.github.benmanes.caffeine.cache.Cache", SharedCache.class.getClassLoader());

  private final String name;
  private final Iterable<CacheManager> managers;
  private final KeyCodec keys = new KeyCodec();

  /** The caches that were in use, since not every cache has a manager that lists it. */
  private final Set<Cache> seen =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The classes of keys, caches, managers and exceptions that have been logged. */
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  SharedCache(String name, Iterable<CacheManager> managers) {
    this.name = name;
    this.managers = managers;
  }

  void add(Cache cache) {
    seen.add(cache);
  }

  boolean wasSeen() {
    return !seen.isEmpty();
  }

  void stored(Object key) {
    keys.learn(key);
  }

  /** Returns what makes the others remove the key, or everything if it is null. */
  Eviction evictionOf(@Nullable Object key) {
    var text = key == null ? null : keys.write(key);
    if (key != null && text == null && logged.add(key.getClass())) {
      log.warn(
          "A key of type {} cannot be sent, so its eviction clears the whole cache '{}' on the other"
              + " members. Build keys from strings, numbers, dates, enums, lists and records",
          key.getClass().getName(),
          name);
    }
    return new Eviction(name, text);
  }

  /** Returns false if the key has an enum or record that no local key is known to have. */
  boolean evict(KeyText text) {
    try {
      var key = keys.read(text);
      instances().forEach(cache -> cache.evict(key));
    } catch (KeyCodec.UnknownTypeException e) {
      return false;
    } catch (RuntimeException e) {
      if (logged.add(e.getClass())) {
        log.warn("Clearing cache '{}', because an eviction from another member failed", name, e);
      }
      clear();
    }
    return true;
  }

  /** Learns the keys that were stored behind Spring's back, in the native cache. */
  void learnStoredKeys() {
    for (var cache : instances()) {
      var store = cache.getNativeCache();
      var entries = store instanceof Map<?, ?> map ? map : CAFFEINE ? Caffeine.asMap(store) : null;
      if (entries != null) {
        entries.keySet().forEach(keys::learn);
      }
    }
  }

  void clear() {
    for (var cache : instances()) {
      try {
        cache.clear();
      } catch (RuntimeException e) {
        if (logged.add(cache.getClass())) {
          log.error("Could not clear cache '{}', which may now hold stale entries", name, e);
        }
      }
    }
  }

  private List<Cache> instances() {
    // Asking a manager for a cache that it does not list could create that cache.
    var listed = new ArrayList<Cache>();
    for (var manager : managers) {
      try {
        var cache = manager.getCacheNames().contains(name) ? manager.getCache(name) : null;
        if (cache != null) {
          listed.add(Decorators.unwrap(cache));
        }
      } catch (RuntimeException e) {
        if (logged.add(manager.getClass())) {
          log.warn("Could not ask {} for cache '{}'", manager.getClass().getName(), name, e);
        }
      }
    }
    listed.addAll(seen);
    return listed.stream().distinct().toList();
  }

  /** Loaded only if Caffeine is present. */
  private static final class Caffeine {
    static @Nullable Map<?, ?> asMap(Object store) {
      return store instanceof com.github.benmanes.caffeine.cache.Cache<?, ?> cache
          ? cache.asMap()
          : null;
    }
  }
}
