package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The misses through the {@code Cache} API of one cache that have had no put. Many never get one,
 * so only numbers are kept, and the oldest are forgotten. A put then counts as a change. The misses
 * of all caches share the instance's buckets, so that a key which is missed often costs few others
 * theirs. Thread-safe.
 */
final class UnansweredMisses {

  static final int BUCKETS = 128;
  static final int MOST_IN_BUCKET = 256;

  /** For how long a put may answer a miss. */
  static final long ANSWER_NANOS = Duration.ofSeconds(30).toNanos();

  /** Longer than that, because a slow load must still be discarded if it is outdated. */
  private static final long KEPT_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * The miss that a put may have been loaded for.
   *
   * @param moment when it happened, among the cache's {@link RecentEvictions}
   * @param own whether the putting thread, or its run, has made it
   * @param answered false if the put may as well be a change
   */
  record Found(long moment, boolean own, boolean answered) {}

  /** The misses of all caches of one instance. Each bucket is its own lock. */
  static final class Room {
    private final List<ArrayDeque<Miss>> buckets =
        Stream.generate(() -> new ArrayDeque<Miss>(0)).limit(BUCKETS).toList();
  }

  private final class Miss {
    final long fingerprint;
    final long owner = CodeRun.id();
    final long at;
    final long moment;
    boolean superseded;

    Miss(long fingerprint, long at, long moment) {
      this.fingerprint = fingerprint;
      this.at = at;
      this.moment = moment;
    }

    UnansweredMisses cache() {
      return UnansweredMisses.this;
    }

    /** The clock begins anew when the node restarts, so the difference may be negative. */
    long age(long now) {
      return Math.abs(now - at);
    }
  }

  private final Room room;
  private final int salt;
  private final LongSupplier clock;
  private final Runnable forgottenEarly;
  private volatile boolean hasHadAny;

  /** {@code forgottenEarly} runs for each miss that a put could still have answered. */
  UnansweredMisses(String cache, Room room, LongSupplier clock, Runnable forgottenEarly) {
    this.room = room;
    this.salt = cache.hashCode();
    this.clock = clock;
    this.forgottenEarly = forgottenEarly;
  }

  /** Returns false for a cache that only annotations read, whose keys so need no fingerprint. */
  boolean hasHadAny() {
    return hasHadAny;
  }

  void add(long fingerprint, long moment) {
    if (!hasHadAny) {
      hasHadAny = true;
    }
    long now = clock.getAsLong();
    var bucket = bucketOf(fingerprint);
    Miss forgotten = null;
    synchronized (bucket) {
      bucket.add(new Miss(fingerprint, now, moment));
      while (bucket.getFirst().age(now) > KEPT_NANOS) {
        bucket.removeFirst();
      }
      if (bucket.size() > MOST_IN_BUCKET) {
        forgotten = nextToForget(bucket);
        bucket.removeFirstOccurrence(forgotten);
      }
    }
    if (forgotten != null && forgotten.age(now) <= ANSWER_NANOS) {
      forgotten.cache().forgottenEarly.run();
    }
  }

  /** A cache that fills half a bucket forgets its own oldest miss, and so spares other caches. */
  private Miss nextToForget(ArrayDeque<Miss> bucket) {
    Miss oldestOwn = null;
    int own = 0;
    for (var miss : bucket) {
      if (miss.cache() == this) {
        oldestOwn = oldestOwn == null ? miss : oldestOwn;
        if (miss == bucket.getFirst() || ++own > MOST_IN_BUCKET / 2) {
          return oldestOwn;
        }
      }
    }
    return bucket.getFirst();
  }

  /**
   * Uses up and returns the miss for a put, or returns null. It prefers the caller's, and the
   * latest. If puts overtake each other, the last one thus gets the oldest miss, and removes what
   * is outdated.
   *
   * @param ofOthers whether the put may answer a miss of another thread
   */
  @Nullable Found take(long fingerprint, boolean ofOthers) {
    long now = clock.getAsLong();
    long caller = CodeRun.id();
    Miss best = null;
    int bestRank = 1;
    var bucket = bucketOf(fingerprint);
    synchronized (bucket) {
      for (var miss : bucket) {
        if (miss.fingerprint == fingerprint && miss.cache() == this) {
          boolean own = miss.owner == caller;
          boolean open = !miss.superseded && miss.age(now) <= ANSWER_NANOS && (own || ofOthers);
          int rank = (open ? 2 : 0) + (own ? 1 : 0);
          if (rank >= bestRank) {
            best = miss;
            bestRank = rank;
          }
          miss.superseded |= own; // One put ends both misses of a double-checked lookup.
        }
      }
      if (best == null) {
        return null;
      }
      bucket.removeLastOccurrence(best);
    }
    return new Found(best.moment, best.owner == caller, bestRank >= 2);
  }

  /**
   * Notes that the caller has found or changed the key, so that no later put answers its misses.
   * Returns whether one could have.
   */
  boolean supersede(long fingerprint) {
    long caller = CodeRun.id();
    boolean open = false;
    var bucket = bucketOf(fingerprint);
    synchronized (bucket) {
      for (var miss : bucket) {
        if (miss.fingerprint == fingerprint && miss.cache() == this && miss.owner == caller) {
          open |= !miss.superseded && miss.age(clock.getAsLong()) <= ANSWER_NANOS;
          miss.superseded = true;
        }
      }
    }
    return open;
  }

  private ArrayDeque<Miss> bucketOf(long fingerprint) {
    return room.buckets.get((int) (((fingerprint + salt) * 0x9E3779B97F4A7C15L) >>> 40) % BUCKETS);
  }
}
