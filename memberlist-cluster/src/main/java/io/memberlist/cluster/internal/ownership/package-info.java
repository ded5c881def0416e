/**
 * Divides keys and shards among the instances of an application. Start at {@link
 * io.memberlist.cluster.internal.ownership.DefaultOwnership}, and see section 24 of {@code
 * docs/dev/extensions.md}.
 *
 * <p>Terms:
 *
 * <ul>
 *   <li><i>announcement</i>: a message with an instance's application, readiness, shard sets and
 *       roster.
 *   <li><i>candidate</i>: a member that may run a given application, judging by its name and
 *       metadata.
 *   <li><i>division</i>: the assignment of all keys and shards to one set of ready instances.
 *   <li><i>roster</i>: the instances among which an instance divides shards, as hashes of their
 *       names.
 *   <li><i>dissent</i>: the peers' rosters that differ from the local roster.
 *   <li><i>share</i>: the keys and shards that one instance owns.
 *   <li><i>takeover delay</i>: how long an instance waits before it owns a newly assigned key or
 *       shard.
 *   <li><i>conflict</i>: two instances use different counts for a shard set of the same name.
 *   <li><i>withdrawal</i>: an instance stops being ready to own keys.
 *   <li><i>tick</i>: one firing of a 200 ms timer.
 *   <li><i>pause</i>: a stall of 800 ms or more, as in a long garbage collection.
 *   <li><i>confirmation</i>: a peer's answer that it knows this instance.
 *   <li><i>majority</i>: at least {@code minMembers} instances, including the local one.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.ownership;

import org.jspecify.annotations.NullMarked;
