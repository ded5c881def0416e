package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The misses through the {@code Cache} API of one cache that have had no put. Many never get one,
 * so only numbers are kept, and the oldest are forgotten. A put then counts as a change. The misses
 * are in buckets, so that a key which is missed often costs few others theirs. Thread-safe.
 */
final class Misses {

  static final int BUCKETS = 64;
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

  private static final class Miss {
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
  }

  private final LongSupplier clock;
  private final Runnable forgottenEarly;
  private final Map<Integer, ArrayDeque<Miss>> buckets = new HashMap<>();

  /** {@code forgottenEarly} runs for each miss that a put could still have answered. */
  Misses(LongSupplier clock, Runnable forgottenEarly) {
    this.clock = clock;
    this.forgottenEarly = forgottenEarly;
  }

  synchronized void add(long fingerprint, long moment) {
    var bucket = bucketOf(fingerprint);
    long now = clock.getAsLong();
    bucket.add(new Miss(fingerprint, now, moment));
    while (bucket.size() > MOST_IN_BUCKET || age(bucket.getFirst(), now) > KEPT_NANOS) {
      if (age(bucket.removeFirst(), now) <= ANSWER_NANOS) {
        forgottenEarly.run();
      }
    }
  }

  /**
   * Uses up and returns the miss for a put, or returns null. It prefers the caller's, and the
   * latest. If puts overtake each other, the last one thus gets the oldest miss, and removes what
   * is outdated.
   *
   * @param ofOthers whether the put may answer a miss of another thread
   */
  synchronized @Nullable Found take(long fingerprint, boolean ofOthers) {
    var bucket = bucketOf(fingerprint);
    long now = clock.getAsLong();
    long caller = CodeRun.id();
    Miss best = null;
    int bestRank = 1;
    for (var miss : bucket) {
      if (miss.fingerprint == fingerprint) {
        boolean own = miss.owner == caller;
        boolean open = !miss.superseded && age(miss, now) <= ANSWER_NANOS && (own || ofOthers);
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
    return new Found(best.moment, best.owner == caller, bestRank >= 2);
  }

  /** Notes that the caller has found or changed the key, so that no put answers its misses. */
  synchronized void supersede(long fingerprint) {
    long caller = CodeRun.id();
    for (var miss : bucketOf(fingerprint)) {
      miss.superseded |= miss.fingerprint == fingerprint && miss.owner == caller;
    }
  }

  private ArrayDeque<Miss> bucketOf(long fingerprint) {
    int index = (int) ((fingerprint * 0x9E3779B97F4A7C15L) >>> 40) % BUCKETS;
    return buckets.computeIfAbsent(index, _ -> new ArrayDeque<>());
  }

  /** The clock begins anew when the node restarts, so the difference may be negative. */
  private static long age(Miss miss, long now) {
    return Math.abs(now - miss.at);
  }
}
