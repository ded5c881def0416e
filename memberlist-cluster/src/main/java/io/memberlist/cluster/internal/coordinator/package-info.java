/**
 * Elects the coordinator, and the instance that runs each job. There is one {@code Duty} for the
 * coordinator role, and one for each job that this instance has added. A duty's {@code Line} ranks
 * the candidates, its {@code Succession} decides who holds it, and its {@code DueTimes} and {@code
 * Turns} decide what runs. {@code RunStarter} announces a due time, hands out its turn, and
 * announces its end. Instances with the same jobs are in the same order in every line, so one of
 * them holds all duties.
 *
 * <p>{@link io.memberlist.cluster.internal.coordinator.Election} receives the channel's events, and
 * takes all duties through the same steps. Unless a class says otherwise, its use is serialized
 * with the channel's handler. {@code docs/dev/coordinator.md} describes the states, and section 27
 * of {@code docs/dev/extensions.md} the messages.
 *
 * <p>The package uses these terms:
 *
 * <ul>
 *   <li><i>Instance</i>: a running application. A <i>peer</i> is another instance of the same
 *       application, a <i>member</i> is an entry of the member list, and the <i>node</i> is the
 *       {@code Memberlist} object.
 *   <li><i>Session</i>: one life of a node from start to shutdown, identified by {@code startId}.
 *   <li><i>Duty</i>: being the coordinator (the <i>coordinator role</i>), or running one job. The
 *       instance that has a duty is its <i>holder</i>, and a <i>vacancy</i> is a time without one.
 *   <li><i>Line</i>: the candidates for a duty, in their order of succession. To <i>retire</i> is
 *       to leave the line.
 *   <li><i>Role</i>: an instance's state in one duty, such as waiting or holding.
 *   <li><i>Claim</i>: what an instance publishes about one duty: its role, its schedule, and
 *       whether the duty was released.
 *   <li><i>Phase</i>: the state of a duty as a whole, as this instance sees it.
 *   <li><i>Hand-over</i>: the holder steps down, waits for its running work (<i>drains</i>), and
 *       then releases the duty.
 *   <li><i>Settle time</i>: the wait before taking a duty that was not handed over.
 *   <li><i>Quorum</i>: an instance has it if it reaches {@code minMembers} instances, itself
 *       included (a <i>majority</i>), and awaits no confirmation from its peers, as after a pause.
 *   <li><i>Status</i>: the message with an instance's claims and latest known runs. A {@code
 *       question} is a status request, and a peer is {@code unheard} until its first status
 *       arrives.
 *   <li><i>Run</i>: one execution of a job. A <i>catch-up run</i> ({@code makingUp}) starts after
 *       the caller that reported it has stopped waiting.
 *   <li><i>Due time</i>: one scheduled run of a job. The holder <i>announces</i> it to the peers
 *       before starting it. An instance <i>adopts</i> a due time that it knows only from a peer.
 *   <li><i>Call</i>: a request to run work that has no due time.
 *   <li><i>Turn</i>: the permission to run work once, which is open until the work ends. The name
 *       {@code inTurn} is unrelated, and means serialized with the channel's handler.
 *   <li><i>Stand-in</i>: an instance that runs a due time which the coordinator has not announced.
 *   <li><i>Blind period</i>: a time in which this instance may have missed announcements.
 *   <li><i>Stranger</i>: an instance that requests a status while it is not in the local member
 *       list.
 *   <li><i>Idle instance</i>: one that is in line by its metadata, but has not opened the
 *       coordinator's channel.
 * </ul>
 */
@NullMarked
package io.memberlist.cluster.internal.coordinator;

import org.jspecify.annotations.NullMarked;
