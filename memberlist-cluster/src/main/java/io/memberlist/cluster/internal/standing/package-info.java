/**
 * Decides whether an instance may trust its member list: it has not been paused, the other
 * instances know it, and it can reach enough of them. Start at {@link
 * io.memberlist.cluster.internal.standing.QuorumGuard}. Section 24 of {@code
 * docs/dev/extensions.md} describes the messages.
 *
 * <p>Terms:
 *
 * <ul>
 *   <li><i>standing</i>: whether an instance is confirmed and has a majority.
 *   <li><i>tick</i>: one firing of the guard's timer, every 200 ms. A <i>beat</i> is every second
 *       tick.
 *   <li><i>pause</i>: 800 ms or more in which the guard did not run, as in a long garbage
 *       collection.
 *   <li><i>session</i> ({@code run} in identifiers): one life of a node, from start to shutdown.
 *   <li><i>roll call</i>, or <i>call</i>: a message that asks an instance whether it knows the
 *       sender.
 *   <li><i>confirmation</i>: a positive answer to a roll call.
 *   <li><i>majority</i>: at least {@code minMembers} instances, including the local one.
 *   <li><i>count</i>: a roll call to all instances, to check the majority.
 *   <li><i>alarm</i>: a message that makes its receivers start a count.
 *   <li><i>mute</i>: unable to answer roll calls, because the member does not have the channel
 *       open.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.standing;

import org.jspecify.annotations.NullMarked;
