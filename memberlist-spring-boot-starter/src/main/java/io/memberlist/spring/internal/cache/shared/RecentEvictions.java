package io.memberlist.spring.internal.cache.shared;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
   * Counts the evicted keys of all lists of one instance. It is also their lock. The lists forget a
   * generation at a time, which costs far less than keeping the keys in order.
   */
  static final class Room {
    private final Set<RecentEvictions> listsWithKeys = new HashSet<>();
    private int youngKeys;

    private void countKey() {
      if (++youngKeys == GENERATION) {
        youngKeys = 0;
        listsWithKeys.forEach(RecentEvictions::age);
        listsWithKeys.removeIf(list -> list.old.byKey.isEmpty());
      }
    }
  }

  private static final class Generation {
    final Map<Integer, Last> byKey;
    Last ofAnyKey = Last.NONE;

    Generation(int expectedKeys) {
      byKey = HashMap.newHashMap(expectedKeys);
    }

    /** Returns whether the key is new. */
    boolean add(int keyHash, Last last) {
      ofAnyKey = last.and(ofAnyKey);
      int before = byKey.size();
      byKey.merge(keyHash, last, Last::and);
      return byKey.size() > before;
    }

    Last lastOf(int keyHash) {
      return byKey.getOrDefault(keyHash, Last.NONE);
    }
  }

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
  private Generation young = new Generation(0);
  private Generation old = new Generation(0);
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
    int keyHash = Objects.hashCode(key);
    synchronized (room) {
      var last = new Last(moment.incrementAndGet(), excuse, 0);
      if (key == null) {
        ofAllKeys = last.and(ofAllKeys);
      } else if (young.add(keyHash, last)) {
        if (young.byKey.size() == 1) {
          room.listsWithKeys.add(this);
        }
        room.countKey();
      }
    }
  }

  private void age() {
    forgotten = forgotten.and(old.ofAnyKey);
    old = young;
    young = new Generation(old.byKey.size());
  }

  /** Returns whether the key may have been evicted after a moment, without the excuse shown. */
  boolean hasSince(long start, Object key, LongSupplier shown) {
    if (moment.get() <= start) {
      return false;
    }
    Last known;
    Last unknown;
    int keyHash = key.hashCode();
    synchronized (room) {
      known = ofAllKeys.and(young.lastOf(keyHash)).and(old.lastOf(keyHash));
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
