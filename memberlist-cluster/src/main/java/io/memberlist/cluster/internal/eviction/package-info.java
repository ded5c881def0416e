/**
 * Carries cache evictions between members, and decides when a cache must be cleared. Not API.
 *
 * <p>A living sender delivers its evictions itself, or its channel reports a gap. Three rules cover
 * the rest:
 *
 * <ol>
 *   <li>A gap clears all caches. That includes the end of an instance that may have taken evictions
 *       with it.
 *   <li>So does the end of a silence, because all who could tell what was evicted may be gone.
 *   <li>A few instances report the counters of senders that have ended. A member that lacks such an
 *       eviction, and has not cleared since, clears that cache. This covers the halves of a split
 *       cluster, which hear no silence and have had their gaps before the last eviction.
 * </ol>
 *
 * <p>Two more rules keep the order:
 *
 * <ol start="4">
 *   <li>An eviction is not applied before an earlier clear from its sender: {@code EvictionQueues}.
 *   <li>An event names its sender's last eviction, and waits until that and all earlier ones are
 *       applied or made up for, but at most a second: {@code EventGate}. A receiver that cannot
 *       tell whether the eviction will come has the sender return an echo behind its evictions.
 * </ol>
 */
@NullMarked
package io.memberlist.cluster.internal.eviction;

import org.jspecify.annotations.NullMarked;
