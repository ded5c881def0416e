package io.memberlist.spring.internal.cache.shared;

import java.util.HashMap;
import java.util.Map;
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

  /** An instance remembers at least this many keys for all its caches, and at most twice that. */
  static final int GENERATION = 8_192;

  /**
   * The evicted keys of all lists of one instance. It is also their lock. It forgets a generation
   * at a time, which costs far less than keeping the keys in order.
   */
  static final class Room {
    private Map<Slot, Last> young = new HashMap<>();
    private Map<Slot, Last> old = Map.of();

    private void add(Slot slot, Last last) {
      young.merge(slot, last, Last::and);
      if (young.size() >= GENERATION) {
        old.forEach((each, its) -> each.list.forgotten = each.list.forgotten.and(its));
        old = young;
        young = HashMap.newHashMap(GENERATION);
      }
    }

    private Last lastOf(Slot slot) {
      return young.getOrDefault(slot, Last.NONE).and(old.getOrDefault(slot, Last.NONE));
    }
  }

  private record Slot(RecentEvictions list, int keyHash) {}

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
  private final Room room;
  private Last ofAllKeys = Last.NONE;
  private Last forgotten = Last.NONE;

  /**
   * Creates an empty list.
   *
   * @param moment counts evictions; lists that share it can be asked with one number
   * @param forgottenMatters runs when a load counts as evicted only for lack of room
   */
  RecentEvictions(Room room, AtomicLong moment, Runnable forgottenMatters) {
    this.room = room;
    this.moment = moment;
    this.forgottenMatters = forgottenMatters;
  }

  /** Notes the eviction of a key, or of all if that is null. */
  void add(@Nullable Object key, long excuse) {
    var slot = key == null ? null : new Slot(this, key.hashCode());
    synchronized (room) {
      var last = new Last(moment.incrementAndGet(), excuse, 0);
      if (slot == null) {
        ofAllKeys = last.and(ofAllKeys);
      } else {
        room.add(slot, last);
      }
    }
  }

  /** Returns whether the key may have been evicted after a moment, without the excuse shown. */
  boolean hasSince(long start, Object key, LongSupplier shown) {
    if (moment.get() <= start) {
      return false;
    }
    Last known;
    Last unknown;
    var slot = new Slot(this, key.hashCode());
    synchronized (room) {
      known = ofAllKeys.and(room.lastOf(slot));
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
