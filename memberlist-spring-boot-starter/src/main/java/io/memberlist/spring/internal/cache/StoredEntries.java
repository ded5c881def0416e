package io.memberlist.spring.internal.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.NullValue;

/**
 * Looks at the entries of a cache, so that no loader runs and no statistic changes. Only maps and
 * Caffeine can show a value that way. For any other store, and for one that hands out copies, the
 * value that the thread has last read or put stands for it, until that key is changed.
 *
 * <p>That hit also shows whether a put brings back an evicted object. To keep other hits cheap, a
 * map or Caffeine stops noting hits after the first few, until an object is put back. Thread-safe.
 */
final class StoredEntries {

  /** Stands for the moment of a hit that is not noted, or of a put. No eviction is later. */
  private static final long UNREAD = Long.MAX_VALUE;

  /** How many hits are noted to find out whether the application puts objects back. */
  private static final int FIRST_HITS = 10_000;

  private static final class Hit extends WeakReference<Object> {
    final Object key;
    final int version;
    final long moment;

    Hit(Object key, Object value, int version, long moment) {
      super(value);
      this.version = version;
      this.key = key;
      this.moment = moment;
    }
  }

  private final Cache store;
  private final Supplier<Misses> misses;
  private final boolean local;
  private final @Nullable Map<?, ?> values;
  private final AtomicInteger firstHitsLeft = new AtomicInteger(FIRST_HITS);
  private volatile boolean notesAllHits;

  @SuppressWarnings("ThreadLocalUsage") // Each cache has its own.
  private final ThreadLocal<@Nullable Hit> lastHit = new ThreadLocal<>();

  StoredEntries(Cache store, Supplier<Misses> misses) {
    this.misses = misses;
    this.store = store;
    local = Store.of(store).isLocal();
    boolean copies = store instanceof ConcurrentMapCache map && map.isStoreByValue();
    values = local && !copies && Store.of(store) instanceof Store.OfMap it ? it.entries() : null;
    notesAllHits = values == null;
  }

  private boolean notesHits() {
    return notesAllHits || firstHitsLeft.get() > 0;
  }

  /** Returns the moment to pass to {@link #hit}. Call it before the read. */
  long moment() {
    return notesHits() ? misses.get().applied() : UNREAD;
  }

  void hit(Object key, @Nullable Object value, long moment) {
    if (notesHits()) {
      if (!notesAllHits && moment != UNREAD) {
        firstHitsLeft.decrementAndGet();
      }
      lastHit.set(new Hit(key, stored(value), misses.get().version(key), moment));
    }
  }

  /** Returns the moment at which this thread's last hit has read that very object, if it has. */
  OptionalLong readAt(Object key, @Nullable Object value) {
    var hit = notesHits() ? lastHit.get() : null;
    return hit != null && hit.refersTo(stored(value)) && hit.key.equals(key)
        ? OptionalLong.of(hit.moment)
        : OptionalLong.empty();
  }

  boolean isKnownToHave(Object key) {
    return local && Store.of(store).contains(key);
  }

  /** Returns the entry that this thread is about to replace with the value. */
  Copies.Entry replacedBy(Object key, @Nullable Object replacement) {
    var hit = notesHits() ? lastHit.get() : null;
    boolean wasRead = hit != null && hit.key.equals(key);
    var read =
        hit != null && wasRead && hit.version == misses.get().version(key) ? hit.get() : null;
    hit(key, replacement, UNREAD);
    return new Copies.Entry() {
      @Override
      public boolean exists() {
        return local ? Store.of(store).contains(key) : wasRead;
      }

      @Override
      @SuppressWarnings("ReferenceEquality") // An entity may equal its old version.
      public boolean holds(@Nullable Object value) {
        boolean holds =
            values == null ? read == stored(value) && exists() : values.get(key) == stored(value);
        if (holds && !notesAllHits) {
          notesAllHits = true;
        }
        return holds;
      }
    };
  }

  private static Object stored(@Nullable Object value) {
    return value == null ? NullValue.INSTANCE : value;
  }
}
