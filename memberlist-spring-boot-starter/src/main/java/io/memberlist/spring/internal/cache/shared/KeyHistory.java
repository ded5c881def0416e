package io.memberlist.spring.internal.cache.shared;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recent evictions, changes and misses of one cache's keys. It tells whether a value became
 * stale while it was loaded. Dropping a copy costs only a load, so doubt counts as stale.
 * Thread-safe.
 *
 * <ol>
 *   <li>What was loaded or read before another instance evicted its key is outdated, unless that
 *       instance has put an equal value.
 *   <li>A loader's value is also outdated if another thread has changed the key.
 *   <li>Every copy is outdated once the node has left, because no eviction can arrive.
 * </ol>
 */
public final class KeyHistory {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** What all caches of an instance remember, which is bounded for them together. */
  static final class Memory {
    private final RecentEvictions.Room evictions = new RecentEvictions.Room();
    private final UnansweredMisses.Room misses = new UnansweredMisses.Room();
  }

  /** Stands for the moment of a read that has not happened. No eviction is later. */
  static final long NEVER = Long.MAX_VALUE;

  private final String name;
  private final AtomicLong moment = new AtomicLong();
  private final AtomicLong forgotten = new AtomicLong();
  private final UnansweredMisses misses;
  private final UnsentPuts unsent;

  /** The other instances' evictions, whose excuse is the digest of a put. */
  private final RecentEvictions received;

  /** This instance's changes, whose excuse is their thread. */
  private final RecentEvictions own;

  private final BooleanSupplier keepsNothing;

  /** {@code keepsNothing} says whether the cache reloads and the node has left the cluster. */
  KeyHistory(String name, Memory memory, LongSupplier clock, BooleanSupplier keepsNothing) {
    this.name = name;
    this.keepsNothing = keepsNothing;
    received = new RecentEvictions(memory.evictions, moment, this::countForgotten);
    own = new RecentEvictions(memory.evictions, moment, this::countForgotten);
    misses = new UnansweredMisses(name, memory.misses, clock, this::countForgotten);
    unsent = new UnsentPuts(clock);
  }

  UnansweredMisses misses() {
    return misses;
  }

  UnsentPuts unsent() {
    return unsent;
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
    return keepsNothing.getAsBoolean() || received.hasSince(start, key, digest);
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
