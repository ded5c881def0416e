package io.memberlist.spring.internal.cache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Everything that this instance caches under one shared name, in whichever manager. */
final class SharedCache {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final String name;
  private final Iterable<CacheManager> managers;
  private final KeyCodec keys = new KeyCodec();
  private final Loads loads = new Loads(keys::learn);
  private final AtomicLong keyClears = new AtomicLong();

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

  Loads loads() {
    return loads;
  }

  void stored(Object key) {
    keys.learn(key);
  }

  /** Returns what makes the others remove the key, or everything if it is null. */
  Eviction evictionOf(@Nullable Object key) {
    var text = key == null ? null : keys.write(key);
    if (key != null && text == null) {
      keyClears.incrementAndGet();
      if (logged.add(key.getClass())) {
        log.warn(
            "A key of type {} cannot be sent, so its eviction clears the whole cache '{}' on the"
                + " other members. Build keys from strings, numbers, dates, enums, lists and"
                + " records, with at most {} characters",
            key.getClass().getName(),
            name,
            KeyCodec.LONGEST_TEXT);
      }
    }
    return new Eviction(name, text);
  }

  long keyClears() {
    return keyClears.get();
  }

  /** Returns false if the key could not be read or removed. */
  boolean evict(KeyText text) {
    try {
      remove(text);
      return true;
    } catch (RuntimeException e) {
      return false;
    }
  }

  /** Removes keys that may have been stored behind Spring's back, or else everything. */
  void search(List<KeyText> texts) {
    try {
      for (var cache : instances()) {
        var entries = Stores.entries(cache);
        if (entries != null) {
          entries.keySet().forEach(keys::learn);
        }
      }
      for (var text : texts) {
        try {
          remove(text);
        } catch (KeyCodec.UnknownTypeException e) {
          // A key whose type is still unknown is not in the cache.
        }
      }
    } catch (RuntimeException e) {
      if (logged.add(e.getClass())) {
        log.warn("Clearing cache '{}', because an eviction from another member failed", name, e);
      }
      keyClears.incrementAndGet();
      clear();
    }
  }

  private void remove(KeyText text) {
    var key = keys.read(text);
    instances().forEach(cache -> loads.evict(cache, key));
  }

  void clear() {
    for (var cache : instances()) {
      try {
        loads.clear(cache);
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
}
