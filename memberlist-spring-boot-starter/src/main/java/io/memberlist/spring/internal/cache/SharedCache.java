package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.internal.cache.Misses.Miss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private final Loads loads = new Loads(this);
  private final Copies copies;
  private final Changes changes;
  private final AtomicLong keyClears = new AtomicLong();

  private final AtomicBoolean warnedOfPut = new AtomicBoolean();

  /** Whether it has kept entries from before the node's start, as it was not known to reload. */
  private final AtomicBoolean hasEarlyEntries = new AtomicBoolean();

  /** Whether it has had a put since then, which a clear would lose. */
  private volatile boolean hasLaterEntries;

  private volatile boolean removed;

  /** The caches seen in use, tracked because not every cache is listed by a manager. */
  private final Set<Cache> seen =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The classes of keys, caches and exceptions that have been logged. */
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  /**
   * Creates the entry for a name. {@code isEvicted} selects the caches to which received evictions
   * apply.
   */
  SharedCache(
      String name,
      CacheManagers managers,
      Predicate<Cache> isEvicted,
      Copies copies,
      Changes changes) {
    this.copies = copies;
    this.changes = changes;
    this.isEvicted = isEvicted;
    this.name = name;
    this.managers = managers;
  }

  void add(Cache cache) {
    seen.add(cache);
    if (Store.of(cache).loads()) {
      copies.loaderFound();
    }
  }

  String name() {
    return name;
  }

  Copies copies() {
    return copies;
  }

  boolean isRemoved() {
    return removed;
  }

  void markRemoved() {
    removed = true;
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

  /** Notes a key that may be stored, so that a received eviction of it can be read. */
  void learn(Object key) {
    keys.learn(key);
  }

  Miss beginLoad(Object key) {
    learn(key);
    return copies.misses().addOfLoader(key);
  }

  /** Removes the value that was stored for a miss, if it has become stale while it was loaded. */
  void endLoad(Cache store, Object key, Miss miss) {
    boolean outdated = copies.isOutdated(miss);
    copies.misses().end(miss);
    if (outdated) {
      discard(store, key);
    }
  }

  /** Removes an object that was put back, if another instance has evicted it since it was read. */
  void endPutBack(Cache store, Object key, long readAt) {
    if (copies.reloads() && copies.misses().isEvictedSince(key, readAt)) {
      discard(store, key);
    }
  }

  private void discard(Cache store, Object key) {
    if (isEvicted.test(store)) {
      tolerantly(store, () -> changes.apply(() -> loads.drop(store, key)));
    }
  }

  /** Returns whether a key can be sent. Unlike an eviction, a put is not worth a clear. */
  boolean canSendPut(Object key) {
    boolean can = keys.write(key) != null;
    if (!can && !warnedOfPut.getAndSet(true)) {
      log.warn(
          "A key of type {} cannot be sent, so the other members keep their entry when cache.put"
              + " replaces it in cache '{}'. Call evict for a change, or build keys from strings,"
              + " numbers, dates, enums, lists and records",
          key.getClass().getName(),
          name);
    }
    return can;
  }

  /**
   * Clears the caches if they reload, because their entries may have missed evictions.
   *
   * @return whether that has removed entries of Spring's caches
   */
  boolean dropCopies() {
    var stores = instances();
    stores.forEach(this::add);
    boolean held = stores.stream().anyMatch(SharedCache::mayHaveEntries);
    boolean reloads = copies.reloads();
    hasEarlyEntries.set(held && !reloads);
    hasLaterEntries = false;
    clearRegions();
    if (reloads) {
      copies.misses().evicted(null);
      if (held) {
        clearStores();
      }
      copies.misses().markApplied();
    }
    return held && reloads;
  }

  /** Like {@link #dropCopies}, for a cache that turns out to reload only after the node's start. */
  boolean dropEarlyEntries() {
    return hasEarlyEntries.getAndSet(false) && dropCopies();
  }

  /**
   * Like {@link #dropEarlyEntries}, if the first put since the start shows that the cache reloads.
   * The miss that this put answers stays valid.
   */
  boolean dropEarlyEntriesBeforePut() {
    if (!hasEarlyEntries.get() || hasLaterEntries) {
      return false;
    }
    hasLaterEntries = true;
    boolean drops = copies.reloads() && hasEarlyEntries.getAndSet(false);
    if (drops) {
      clearStores();
    }
    return drops;
  }

  private static boolean mayHaveEntries(Cache store) {
    try {
      var keys = Store.of(store).keys();
      return keys == null || keys.findAny().isPresent();
    } catch (RuntimeException _) {
      return true; // A disk tier may hold an entry that this version cannot read.
    }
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
    } catch (RuntimeException _) {
      return false;
    }
  }

  /**
   * Scans the caches' keys for enums and records that no proxy has seen, then evicts the given
   * keys. Clears the caches if that fails, or if an unknown key may be among unlisted ones.
   */
  void search(List<KeyText> texts) {
    try {
      boolean listed = true;
      for (var cache : instances()) {
        var all = Store.of(cache).keys();
        if (all == null) {
          listed = false;
        } else {
          all.forEach(keys::learn);
        }
      }
      for (var text : texts) {
        try {
          remove(text);
        } catch (KeyCodec.UnknownTypeException _) {
          // No known local key has this type, so it is not cached if all keys are known.
          if (!listed) {
            throw new IllegalStateException("its key's class is unknown, and keys are not listed");
          }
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
    copies.misses().evicted(key);
    changes.apply(() -> instances().forEach(cache -> loads.drop(cache, key)));
    copies.misses().markApplied();
  }

  void clear() {
    hasEarlyEntries.set(false);
    clearRegions();
    copies.misses().evicted(null);
    clearStores();
    copies.misses().markApplied();
  }

  private void clearRegions() {
    regions.forEach(region -> tolerantly(region, region::clear));
  }

  private void clearStores() {
    changes.apply(
        () -> instances().forEach(cache -> tolerantly(cache, () -> loads.drop(cache, null))));
  }

  private void tolerantly(Object store, Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      if (logged.add(store.getClass())) {
        log.error("Could not clear cache '{}', which may now hold stale entries", name, e);
      }
    }
  }

  /** Returns the caches to which received evictions apply. */
  List<Cache> instances() {
    var all = new ArrayList<>(managers.cachesNamed(name));
    all.addAll(seen);
    return all.stream().distinct().filter(isEvicted).toList();
  }
}
