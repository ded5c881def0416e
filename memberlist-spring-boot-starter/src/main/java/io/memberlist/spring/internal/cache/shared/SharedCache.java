package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import io.memberlist.spring.internal.cache.stores.CacheManagers;
import io.memberlist.spring.internal.cache.stores.Store;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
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
import org.springframework.cache.support.NullValue;

/**
 * This instance's caches and Hibernate regions of one name, across all managers. Their evictions
 * are shared with other members.
 */
public final class SharedCache {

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
  private final AtomicLong uncompared = new AtomicLong();

  private final AtomicBoolean warnedOfPut = new AtomicBoolean();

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
  }

  public String name() {
    return name;
  }

  public Copies copies() {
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

  /** Returns whether a loader's value, whose load that thread began at that moment, is stale. */
  boolean isOutdatedLoad(Object key, @Nullable Object value, long start, long thread) {
    return copies.isChanged(start, key, thread)
        || copies.isOutdated(start, key, () -> Digest.of(value));
  }

  /** Removes the value that a loader has stored, if it has become stale while it was loaded. */
  void endLoad(Cache store, Object key, @Nullable Object value, long start, long thread) {
    if (isOutdatedLoad(key, value, start, thread)) {
      discard(store, key);
    }
  }

  /** Removes a stored value if another instance has evicted it since it was read or missed. */
  void discardIfOutdated(Cache store, Object key, @Nullable Object value, long readAt) {
    if (copies.isOutdated(readAt, key, () -> Digest.of(value))) {
      discard(store, key);
    }
  }

  private void discard(Cache store, Object key) {
    if (isEvicted.test(store)) {
      tolerantly(store, () -> changes.apply(() -> loads.drop(store, key)));
    }
  }

  /** Returns whether one of Spring's caches may hold entries. */
  boolean mayHaveEntries() {
    return instances().stream().anyMatch(SharedCache::mayHaveEntries);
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

  /**
   * Returns the eviction to send for a put, or null if its key cannot be sent and is not worth a
   * clear. The value is held weakly, because a transaction may put more than fits in the heap.
   */
  @Nullable Eviction putOf(Object key, @Nullable Object value, boolean mayClear) {
    var text = keys.write(key);
    if (text != null) {
      var held = new WeakReference<>(value == null ? NullValue.INSTANCE : value);
      return new Eviction(name, text, false, () -> digestOf(held.get()));
    } else if (mayClear) {
      return evictionOf(key);
    }
    if (!warnedOfPut.getAndSet(true)) {
      log.warn(
          "A key of type {} cannot be sent, so the other members keep their entry when cache.put"
              + " replaces it in cache '{}'. Call evict for a change, or build keys from strings,"
              + " numbers, dates, enums, lists and records",
          key.getClass().getName(),
          name);
    }
    return null;
  }

  /** Returns the value that a local cache holds for a key, or else one that equals none. */
  @Nullable Object valueOf(Object key) {
    var held =
        instances().stream().map(it -> Stores.peek(it, key)).filter(Objects::nonNull).findFirst();
    return held.isPresent() ? held.get().get() : Digest.UNREADABLE;
  }

  @SuppressWarnings("ReferenceEquality")
  private long digestOf(@Nullable Object stored) {
    if (stored == null || stored == Digest.UNREADABLE) {
      return Eviction.NO_DIGEST;
    }
    long digest = Digest.of(stored instanceof NullValue ? null : stored);
    if (digest == Eviction.NO_DIGEST && uncompared.getAndIncrement() == 0) {
      log.info(
          "A value of type {} is too large to compare, or has a part that cannot be read. Its put"
              + " into cache '{}' therefore evicts even an equal value on the other members",
          stored.getClass().getName(),
          name);
    }
    return digest;
  }

  public long uncomparedPuts() {
    return uncompared.get();
  }

  public void countKeyClear() {
    keyClears.incrementAndGet();
  }

  public long keyClears() {
    return keyClears.get();
  }

  /** Applies a received eviction. Returns false if the key could not be decoded or removed. */
  boolean evict(KeyText text, long spared) {
    try {
      remove(text, spared);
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
          remove(text, Eviction.NO_DIGEST);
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

  private void remove(KeyText text, long spared) {
    if (!regions.isEmpty() && Region.KINDS.contains(text.kind())) {
      regions.forEach(region -> region.evict(text));
      return;
    }
    var key = keys.read(text);
    Runnable removal =
        () ->
            instances().stream()
                .filter(it -> !holds(it, key, spared))
                .forEach(it -> loads.drop(it, key));
    copies.evict(key, spared, () -> changes.apply(removal));
  }

  private static boolean holds(Cache cache, Object key, long digest) {
    var held = digest == Eviction.NO_DIGEST ? null : Stores.peek(cache, key);
    return held != null && Digest.of(held.get()) == digest;
  }

  void clear() {
    clearRegions();
    clearStores();
  }

  void clearRegions() {
    regions.forEach(region -> tolerantly(region, region::clear));
  }

  void clearStores() {
    Runnable removal = () -> instances().forEach(it -> tolerantly(it, () -> loads.drop(it, null)));
    copies.evict(null, Eviction.NO_DIGEST, () -> changes.apply(removal));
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
  public List<Cache> instances() {
    var all = new ArrayList<>(managers.cachesNamed(name));
    all.addAll(seen);
    return all.stream().distinct().filter(isEvicted).toList();
  }
}
