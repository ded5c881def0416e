package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun.Runners;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether the entries of a cache are copies that reload, and decides which puts are sent and
 * which are outdated. Dropping a copy costs only a load, so it is dropped whenever it may be stale.
 * Any other cache may hold the only copy, and loses an entry only to an eviction. Thread-safe.
 *
 * <p>A cache <em>reloads</em> if, on any instance, it has a loader ({@code @Cacheable} counts as
 * one), or a request has missed a key and then put it.
 *
 * <ol>
 *   <li>A put that answers a miss is a load, and stays local. A request's put answers a miss of any
 *       thread, and that of a listener or scheduled method only a miss of the same run.
 *   <li>In a cache that reloads, any other put makes the other instances drop the key, unless they
 *       hold an equal value. It stays local in code that every instance certainly runs.
 *   <li>In a cache that this instance fills by hand, and that has no loader, a counter or an object
 *       that is put back stays local too. It may be state, which instances must not reset.
 *   <li>What was loaded or read before another instance evicted its key is discarded once it is
 *       stored, unless that instance has put an equal value. A loader's value is also discarded if
 *       another thread has changed the key.
 *   <li>No copy is kept from a time at which evictions could not arrive: before the node's start if
 *       the cache has a loader, and after its leave.
 * </ol>
 */
public final class Copies {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** How a cache is known to get its missing entries. Each says more than those before it. */
  enum Filling {
    UNKNOWN,
    /**
     * By code that several instances run. A table is filled like that too, so only a request's put
     * counts as a change.
     */
    BY_COMMON_CODE,
    BY_REQUESTS,
    BY_LOADER;

    boolean reloads() {
      return this == BY_REQUESTS || this == BY_LOADER;
    }

    Filling and(Filling other) {
      return compareTo(other) < 0 ? other : this;
    }
  }

  /** What all caches of an instance remember, which is bounded for them together. */
  static final class Memory {
    private final RecentEvictions.Room evictions = new RecentEvictions.Room();
    private final Misses.Room misses = new Misses.Room();
  }

  /** Stands for the moment of a read that has not happened. No eviction is later. */
  static final long NEVER = Long.MAX_VALUE;

  private final String name;
  private final AtomicLong moment = new AtomicLong();
  private final AtomicLong forgotten = new AtomicLong();
  private final Misses misses;
  private final UnsentPuts unsent;

  /** The other instances' evictions, whose excuse is the digest of a put. */
  private final RecentEvictions received;

  /** This instance's changes, whose excuse is their thread. */
  private final RecentEvictions own;

  private volatile Filling here = Filling.UNKNOWN;
  private volatile Filling anywhere = Filling.UNKNOWN;

  /** Whether a request's put has answered a miss here, even one of another thread. */
  private volatile boolean missAnswered;

  private final BooleanSupplier left;

  /** {@code left} says whether the node has left the cluster. */
  Copies(String name, Memory memory, LongSupplier clock, BooleanSupplier left) {
    this.name = name;
    this.left = left;
    received = new RecentEvictions(memory.evictions, moment, this::countForgotten);
    own = new RecentEvictions(memory.evictions, moment, this::countForgotten);
    misses = new Misses(name, memory.misses, clock, this::countForgotten);
    unsent = new UnsentPuts(clock);
  }

  Misses misses() {
    return misses;
  }

  UnsentPuts unsent() {
    return unsent;
  }

  Filling here() {
    return here;
  }

  Filling anywhere() {
    return anywhere;
  }

  /** Notes how this instance fills the cache, and returns whether that is news. */
  synchronized boolean filledHere(Filling filling) {
    filledElsewhere(filling);
    var before = here;
    here = before.and(filling);
    return here != before;
  }

  synchronized void filledElsewhere(Filling filling) {
    anywhere = anywhere.and(filling);
  }

  /** Notes that a request's put has answered a miss, and returns whether that is the first. */
  boolean missAnswered() {
    boolean first = !missAnswered;
    missAnswered = true;
    return first;
  }

  boolean areLoadedAgain() {
    return missAnswered || anywhere.reloads();
  }

  /** Returns whether a put that answers no miss is sent, by rules 2 and 3. */
  boolean isSent(Runners runners, BooleanSupplier mayBeState) {
    var filling = anywhere();
    boolean changes =
        switch (runners) {
          case ONE -> filling != Filling.UNKNOWN;
          case SOME, PERHAPS_ALL -> filling.reloads();
          case ALL -> false;
        };
    return changes
        && (filling == Filling.BY_LOADER
            || here() == Filling.UNKNOWN
            || !mayBeState.getAsBoolean());
  }

  /** Returns a number to take before a read or load, and to pass to the methods below. */
  long moment() {
    return moment.get();
  }

  /**
   * Applies another instance's eviction of a key, or of all if that is null. It is noted before the
   * removal for the loads that end meanwhile, and after it for the hits that came meanwhile.
   */
  void evict(@Nullable Object key, long digest, Runnable removal) {
    received.add(key, digest);
    try {
      removal.run();
    } finally {
      received.add(key, digest);
    }
  }

  /** Notes that the calling thread changes a key, or all if that is null. */
  void changed(@Nullable Object key) {
    own.add(key, Thread.currentThread().threadId());
  }

  /** Returns whether a value that was read or loaded after a moment must not stay in the cache. */
  boolean isOutdated(long start, Object key, LongSupplier digest) {
    return (left.getAsBoolean() && anywhere().reloads()) || received.hasSince(start, key, digest);
  }

  /** Returns whether this instance has changed the key after a moment, on another thread. */
  boolean isChanged(long start, Object key, long thread) {
    return own.hasSince(start, key, () -> thread);
  }

  /** Returns how often a miss or an eviction that mattered was forgotten for lack of room. */
  public long forgotten() {
    return forgotten.get();
  }

  private void countForgotten() {
    if (forgotten.getAndIncrement() == 0) {
      log.info(
          "Cache '{}' has more misses without a put, or more evictions during one load, than the"
              + " starter remembers. That may cost some loads",
          name);
    }
  }
}
