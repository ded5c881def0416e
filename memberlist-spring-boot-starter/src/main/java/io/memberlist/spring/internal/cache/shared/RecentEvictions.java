package io.memberlist.spring.internal.cache.shared;

import java.util.LinkedHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest evictions from one cache, by the hashes of their keys. A load only notes the moment at
 * which it began, and asks at its end, so one that never ends leaves nothing behind. An eviction
 * that has been forgotten counts as one of every key. Thread-safe.
 *
 * <p>An eviction may have an <em>excuse</em>: a number other than 0, such as the digest of a put. A
 * load that shows the same number ignores it.
 */
final class RecentEvictions {

  static final int MOST = 2_048;

  /** The last eviction, and the moment of the last one with another excuse. */
  private record Last(long moment, long excuse, long otherMoment) {

    static final Last NONE = new Last(0, 0, 0);

    Last and(Last other) {
      if (other.moment > moment) {
        return other.and(this);
      }
      long earlier = other.excuse == excuse ? other.otherMoment : other.moment;
      return new Last(moment, excuse, Math.max(otherMoment, earlier));
    }

    boolean isAfter(long start, LongSupplier shown) {
      return moment > start && (otherMoment > start || excuse == 0 || excuse != shown.getAsLong());
    }
  }

  private final AtomicLong moment;
  private final Runnable forgottenMatters;
  private final LinkedHashMap<Integer, Last> oldestFirst = new LinkedHashMap<>();
  private Last ofAllKeys = Last.NONE;
  private Last forgotten = Last.NONE;

  /**
   * Creates an empty list.
   *
   * @param moment counts evictions; lists that share it can be asked with one number
   * @param forgottenMatters runs when a load counts as evicted only for lack of room
   */
  RecentEvictions(AtomicLong moment, Runnable forgottenMatters) {
    this.moment = moment;
    this.forgottenMatters = forgottenMatters;
  }

  /** Notes the eviction of a key, or of all if that is null. */
  synchronized void add(@Nullable Object key, long excuse) {
    var last = new Last(moment.incrementAndGet(), excuse, 0);
    if (key == null) {
      ofAllKeys = last.and(ofAllKeys);
      return;
    }
    int hash = key.hashCode();
    oldestFirst.putLast(hash, last.and(oldestFirst.getOrDefault(hash, Last.NONE)));
    if (oldestFirst.size() > MOST) {
      forgotten = forgotten.and(oldestFirst.pollFirstEntry().getValue());
    }
  }

  /** Returns whether the key may have been evicted after a moment, without the excuse shown. */
  boolean hasSince(long start, Object key, LongSupplier shown) {
    if (moment.get() <= start) {
      return false;
    }
    Last known;
    Last unknown;
    synchronized (this) {
      known = ofAllKeys.and(oldestFirst.getOrDefault(key.hashCode(), Last.NONE));
      unknown = forgotten;
    }
    if (known.isAfter(start, shown)) {
      return true;
    }
    boolean doubtful = unknown.isAfter(start, shown);
    if (doubtful) {
      forgottenMatters.run();
    }
    return doubtful;
  }
}
