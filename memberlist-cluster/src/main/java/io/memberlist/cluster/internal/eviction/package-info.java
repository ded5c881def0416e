/**
 * Carries cache evictions between members, and decides when a cache must be cleared. Not API. See
 * sections 23.5 and 23.6 of {@code docs/dev/extensions.md}.
 *
 * <p>While a sender is running, its channel either delivers its evictions or reports a gap
 * (possible message loss). Three rules cover lost evictions:
 *
 * <ol>
 *   <li>A gap clears all caches. The departure of an instance that may have had undelivered
 *       evictions counts as a gap.
 *   <li>A node also clears all caches when it regains contact after a silence (defined below),
 *       because every member that knew what was evicted during the silence may be gone.
 *   <li>A few instances report the last evictions of senders that have stopped or failed. A member
 *       that has missed such an eviction, and has not cleared that cache since, clears it. This
 *       covers a partition. There, rule 2 does not apply to members that still hear their own side.
 *       Rule 1 applies when one side declares the other dead, but the other may evict after that.
 * </ol>
 *
 * <p>{@code LocalCaches.dropCopies} makes these clears, and spares a cache that nothing would fill
 * again.
 *
 * <p>Two more rules keep the order:
 *
 * <ol start="4">
 *   <li>Evictions are applied in the order of their arrival: {@code EvictionQueue}.
 *   <li>An application's cluster event carries a mark, and waits until that eviction and all
 *       earlier ones are applied or covered by a clear, but at most a second: {@code EventGate}. A
 *       receiver that cannot tell whether the eviction will arrive sends an echo.
 * </ol>
 *
 * <p>Terms:
 *
 * <ul>
 *   <li><i>session</i>: one life of a node, from start to shutdown.
 *   <li><i>sequence</i> ({@code run} in identifiers): consecutively numbered evictions of one
 *       sender. Each session begins a new sequence.
 *   <li><i>gap</i>: a channel's notice that messages may have been lost.
 *   <li><i>silence</i>: three or more probe intervals in which this node heard from no other
 *       member, although there are at least two.
 *   <li><i>counter</i>: the number and time of a sender's last known eviction from one cache.
 *   <li><i>report</i>: a message that passes on a counter of a sender that has stopped or failed.
 *   <li><i>mark</i>: the ID and age of a sender's latest eviction, attached to an event.
 *   <li><i>echo</i>: a message from a receiver that the sender of evictions returns on the eviction
 *       channel, to show that its earlier evictions are no longer in flight.
 *   <li><i>put</i>: an eviction with the <i>digest</i> of the new value, which spares an equal one.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.eviction;

import org.jspecify.annotations.NullMarked;
