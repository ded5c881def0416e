package io.memberlist.spring.internal.cache;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unanswered misses of one cache, and whether their keys have been evicted since. Many are
 * never answered, so the oldest are forgotten. That errs on the safe side: no put answers a
 * forgotten miss, and any eviction outdates it. Thread-safe.
 */
final class Misses {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  static final int MOST = 10_000;

  /** For how long a put through the {@code Cache} API may answer a miss. */
  private static final long ANSWER_NANOS = Duration.ofSeconds(30).toNanos();

  /** Longer than that, because a slow loader answers its own miss at any time. */
  private static final long KEPT_NANOS = Duration.ofMinutes(10).toNanos();

  static final class Miss {
    private final Object key;
    private final int hash;
    private final long thread = Thread.currentThread().threadId();
    private final long at;
    private final long evictionsBefore;
    private boolean claimed;
    private boolean outdated;

    private Miss(Object key, long at, long evictionsBefore, boolean claimed) {
      this.key = key;
      this.hash = key.hashCode();
      this.at = at;
      this.evictionsBefore = evictionsBefore;
      this.claimed = claimed;
    }

    boolean isOfThisThread() {
      return thread == Thread.currentThread().threadId();
    }
  }

  private final String cache;
  private final LongSupplier clock;
  private final Set<Miss> oldestFirst = new LinkedHashSet<>();

  /** By hash instead of by key, because a caller may change a key that was never stored. */
  private final Map<Integer, Deque<Miss>> byHash = new HashMap<>();

  private final AtomicIntegerArray versions = new AtomicIntegerArray(251);
  private volatile long evictions;

  /** The number of the last received eviction for the keys of each version. */
  private final AtomicLongArray evictedAt = new AtomicLongArray(versions.length());

  private volatile long applied;
  private long forgotten;

  Misses(String cache, LongSupplier clock) {
    this.cache = cache;
    this.clock = clock;
  }

  /** Notes a miss that any put of its key may answer. */
  void addByHand(Object key) {
    add(key, false);
  }

  /** Notes a miss that only its own loader answers. */
  Miss addOfLoader(Object key) {
    return add(key, true);
  }

  private synchronized Miss add(Object key, boolean claimed) {
    var miss = new Miss(key, clock.getAsLong(), evictions, claimed);
    oldestFirst.add(miss);
    byHash.computeIfAbsent(miss.hash, hash -> new ArrayDeque<>(1)).add(miss);
    var oldest = oldestFirst.iterator().next();
    while (oldestFirst.size() > MOST || age(oldest, miss.at) > KEPT_NANOS) {
      if (age(oldest, miss.at) <= ANSWER_NANOS && forgotten++ == 0) {
        log.info(
            "More than {} recent misses of cache '{}' have had no put, so the oldest are forgotten."
                + " A late put of such a key may cost the other instances a load",
            MOST,
            cache);
      }
      end(oldest);
      oldest = oldestFirst.iterator().next();
    }
    return miss;
  }

  /** The clock begins anew when the node restarts, so the difference may be negative. */
  private static long age(Miss miss, long now) {
    return Math.abs(now - miss.at);
  }

  /** Returns a number that grows with each received eviction, for {@link #unseen}. */
  long evictions() {
    return evictions;
  }

  /** Returns a miss that nobody has noted, and which any eviction after that number outdates. */
  static Miss unseen(Object key, long evictionsBefore) {
    return new Miss(key, 0, evictionsBefore, true);
  }

  /**
   * Returns the miss that a put answers, or null. It prefers this thread's, and the latest. If puts
   * overtake each other, the last one thus gets the oldest miss, and removes what is outdated.
   */
  synchronized @Nullable Miss claim(Object key) {
    long now = clock.getAsLong();
    Miss found = null;
    for (var miss : candidates(key)) {
      if (!miss.claimed
          && age(miss, now) <= ANSWER_NANOS
          && miss.key.equals(key)
          && (found == null || miss.isOfThisThread() || !found.isOfThisThread())) {
        found = miss;
      }
    }
    if (found != null) {
      found.claimed = true;
    }
    return found;
  }

  synchronized boolean isOutdated(Miss miss) {
    return miss.outdated || (evictions != miss.evictionsBefore && !oldestFirst.contains(miss));
  }

  synchronized void end(Miss miss) {
    var same = byHash.get(miss.hash);
    if (oldestFirst.remove(miss) && same != null) {
      same.remove(miss);
      if (same.isEmpty()) {
        byHash.remove(miss.hash);
      }
    }
  }

  /** Notes another instance's eviction of a key, or of all if that is null. Call it first. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // It is written only under the lock.
  synchronized void evicted(@Nullable Object key) {
    evictions++;
    slots(key).forEach(slot -> evictedAt.set(slot, evictions));
    slots(key).forEach(versions::incrementAndGet);
    for (var miss : candidates(key)) {
      miss.outdated |= key == null || miss.key.equals(key);
    }
  }

  /** Notes that the entries of the received evictions are gone, so that later hits are fresh. */
  void markApplied() {
    applied = evictions;
  }

  /** Returns a number to take before a read, for {@link #isEvictedSince}. */
  long applied() {
    return applied;
  }

  /** Returns whether another instance has evicted the key, or one of a few others, since then. */
  boolean isEvictedSince(Object key, long applied) {
    return evictedAt.get(slot(key)) > applied;
  }

  /**
   * Like {@link #evicted}, for a change by this thread. That thread knows of the change, so its own
   * load stays valid, and its next put of the key is no answer to an earlier miss. A miss by hand
   * stays valid too: it may never be answered, and would then cost the next put its value.
   */
  synchronized void changed(@Nullable Object key) {
    slots(key).forEach(versions::incrementAndGet);
    for (var miss : candidates(key)) {
      if (key == null || miss.key.equals(key)) {
        miss.outdated |= miss.claimed && !miss.isOfThisThread();
        miss.claimed |= miss.isOfThisThread() && key != null;
      }
    }
  }

  /**
   * Returns a number that differs after each eviction or change of the key, and of a few others.
   */
  int version(Object key) {
    return versions.get(slot(key));
  }

  private int slot(Object key) {
    return Math.floorMod(key.hashCode(), versions.length());
  }

  private IntStream slots(@Nullable Object key) {
    return key == null ? IntStream.range(0, versions.length()) : IntStream.of(slot(key));
  }

  private Collection<Miss> candidates(@Nullable Object key) {
    if (key == null || oldestFirst.isEmpty()) {
      return oldestFirst;
    }
    var same = byHash.get(key.hashCode());
    return same == null ? List.of() : same;
  }

  /** Returns how many recent misses were forgotten for lack of room. */
  synchronized long forgotten() {
    return forgotten;
  }
}
