package io.memberlist.spring.internal.cache;

import io.memberlist.UntrustedText;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;

/**
 * This instance's caches and Hibernate regions of one name, across all managers. Their evictions
 * are shared with other members.
 */
final class SharedCache {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final String name;
  private final CacheManagers managers;
  private final Predicate<Cache> isEvicted;
  private final List<Region> regions = new CopyOnWriteArrayList<>();
  private final KeyCodec keys = new KeyCodec();
  private final Loads loads = new Loads(keys::learn);
  private final AtomicLong keyClears = new AtomicLong();

  /** The caches seen in use, tracked because not every cache is listed by a manager. */
  private final Set<Cache> seen =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The classes of keys, caches and exceptions that have been logged. */
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  /**
   * Creates the entry for a name. {@code isEvicted} selects the caches to which received evictions
   * apply.
   */
  SharedCache(String name, CacheManagers managers, Predicate<Cache> isEvicted) {
    this.isEvicted = isEvicted;
    this.name = name;
    this.managers = managers;
  }

  void add(Cache cache) {
    seen.add(cache);
  }

  List<Region> regions() {
    return regions;
  }

  boolean wasSeen() {
    return !seen.isEmpty() || !regions.isEmpty();
  }

  Loads loads() {
    return loads;
  }

  void stored(Object key) {
    keys.learn(key);
  }

  /**
   * Returns the eviction to send for a key. It clears the cache if the key is null or cannot be
   * encoded.
   */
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

  void countKeyClear() {
    keyClears.incrementAndGet();
  }

  long keyClears() {
    return keyClears.get();
  }

  /** Applies a received eviction. Returns false if the key could not be decoded or removed. */
  boolean evict(KeyText text) {
    try {
      remove(text);
      return true;
    } catch (RuntimeException e) {
      return false;
    }
  }

  /**
   * Scans the caches' keys for enums and records that no proxy has seen, then evicts the given
   * keys. Clears the caches if that fails.
   */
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
          // No known local key has this type, so assume that the key is not cached.
        }
      }
    } catch (RuntimeException e) {
      if (logged.add(e.getClass())) {
        log.warn(
            "Clearing cache '{}', because an eviction from another member failed: {}",
            name,
            UntrustedText.escape(e.toString()));
      }
      keyClears.incrementAndGet();
      clear();
    }
  }

  private void remove(KeyText text) {
    if (!regions.isEmpty() && Region.KINDS.contains(text.kind())) {
      regions.forEach(region -> region.evict(text));
      return;
    }
    var key = keys.read(text);
    instances().forEach(cache -> loads.evict(cache, key));
  }

  void clear() {
    regions.forEach(region -> clear(region, region::clear));
    instances().forEach(cache -> clear(cache, () -> loads.clear(cache)));
  }

  private void clear(Object store, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      if (logged.add(store.getClass())) {
        log.error("Could not clear cache '{}', which may now hold stale entries", name, e);
      }
    }
  }

  private List<Cache> instances() {
    var all = new ArrayList<>(managers.cachesNamed(name));
    all.addAll(seen);
    return all.stream().distinct().filter(isEvicted).toList();
  }
}
