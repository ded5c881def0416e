package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Misses.Miss;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether the entries of a cache are copies that reload, and which put answers a miss.
 * Dropping such a copy costs only a load, so it is dropped whenever it may be stale. Any other
 * cache may hold the only copy, and loses an entry only to an eviction. Thread-safe.
 *
 * <p>A cache <em>reloads</em> if it has a loader ({@code @Cacheable} counts as one), or once a
 * thread has missed a key and then put it. In such a cache:
 *
 * <ol>
 *   <li>A <em>fill</em> stores what was loaded after a miss. It is a loader's put, or the answer to
 *       a miss of that key in the last 30 seconds, on any thread. Each miss counts once. A fill
 *       stays local, because the instances would otherwise keep evicting each other's entries.
 *   <li>A fill is discarded if another instance has evicted its key since the miss. A loader's is
 *       also discarded if another thread has. So is a put of the object that its thread has last
 *       read, if another instance has evicted the key since that hit.
 *   <li>Any other put is a <em>change</em>, which evicts the key on the other instances. It stays
 *       local only if every instance runs that code, if it puts back the object that the entry
 *       holds, as Spring Security does after each read, or if it counts: that is, it replaces an
 *       {@code Integer} or {@code Long} in a cache without a loader. Instances that reset each
 *       other's counters would never reach a limit.
 *   <li>No entry is kept from a time at which evictions could not arrive: before the node's start,
 *       or after its leave.
 * </ol>
 */
final class Copies {

  /** What a put does. */
  sealed interface Put {}

  /** A put that is discarded if its miss is outdated. */
  record Fill(Miss miss) implements Put {}

  enum Plain implements Put {
    LOCAL,
    CHANGE
  }

  /** The entry that a put replaces. */
  interface Entry {
    boolean exists();

    boolean holds(@Nullable Object value);
  }

  private final Misses misses;
  private final BooleanSupplier everyInstanceRuns;
  private volatile boolean hasLoader;
  private volatile boolean filledByHand;
  private volatile boolean left;

  Copies(Misses misses, BooleanSupplier everyInstanceRuns) {
    this.misses = misses;
    this.everyInstanceRuns = everyInstanceRuns;
  }

  Misses misses() {
    return misses;
  }

  boolean hasLoader() {
    return hasLoader;
  }

  void loaderFound() {
    hasLoader = true;
  }

  boolean reloads() {
    return hasLoader || filledByHand;
  }

  /** Says whether the node has left the cluster. */
  void setLeft(boolean left) {
    this.left = left;
  }

  /** Classifies a put through the {@code Cache} API, and uses up the miss that it answers. */
  Put classify(Object key, @Nullable Object value, Entry entry) {
    var miss = misses.claim(key);
    if (miss != null && miss.isOfThisThread()) {
      filledByHand = true;
    }
    if (!reloads() || everyInstanceRuns.getAsBoolean()) {
      if (miss != null) {
        misses.end(miss);
      }
      return Plain.LOCAL;
    }
    if (miss != null) {
      return new Fill(miss);
    }
    boolean counts = !hasLoader && (value instanceof Integer || value instanceof Long);
    return (counts ? entry.exists() : entry.holds(value)) ? Plain.LOCAL : Plain.CHANGE;
  }

  /** Returns whether what was loaded after the miss must not stay in the cache. */
  boolean isOutdated(Miss miss) {
    return left || misses.isOutdated(miss);
  }
}
