/**
 * Implements channels. Every pair of sender and receiver has one message sequence per channel,
 * called a link, whose frames travel in an extra field of pings and acks that other implementations
 * ignore. {@code Sender} and {@code Receiver} are its two ends. The clock, the threads and the
 * network come from a {@code ChannelHost}. The protocol is specified in §23 of {@code
 * docs/dev/extensions.md}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li><em>Session</em>: one life of a node from start to shutdown, with a random id. Its
 *       <em>predecessor</em> and <em>successor</em> are the previous and next session under its
 *       name.
 *   <li><em>Member table</em>: all known nodes, including those that are dead or have left. The
 *       <em>member list</em> holds the alive and suspected ones ({@code listed} in identifiers). A
 *       {@code stranger} has sent a request, but has never been in the table.
 *   <li><em>Link</em>, or <em>message sequence</em>: the messages from one sender to one receiver
 *       on one channel, as numbered bytes. It is not a connection: any part may travel by UDP or
 *       TCP. Its sending end ({@code Link}) is the <em>send queue</em>; its receiving end is an
 *       {@code InboundLink}. A link is active, idle ({@code RESTING}) or closed. It has
 *       <em>ended</em> once it is closed or its sender has been reported as failed.
 *   <li><em>Packet</em>: a UDP datagram.
 *   <li><em>Stream</em>: a TCP connection, never a link. The <em>batch size</em> limits the bytes
 *       that one stream carries, and is unrelated to chunks.
 *   <li><em>Frame</em>: the channel data in a ping or an ack. A <em>receipt</em>, or
 *       <em>acknowledgement</em>, is the frame that answers a data frame. A <em>plain ack</em> has
 *       no frame, and comes from a peer without channels.
 *   <li><em>Hello</em>: a frame that only asks for the peer's session id and uptime.
 *   <li><em>Gap</em>: a notice to a channel's handler that messages may have been lost.
 *   <li><em>Chunk</em>, or <em>batch of messages</em>: consecutive messages for the same receivers,
 *       which are stored once.
 *   <li><em>Backlog</em>: all chunks that a sender keeps. Its <em>history</em> holds recent
 *       broadcasts (messages for all members or an audience) for members that are discovered late.
 *   <li><em>Round</em>: one pass of the send loop.
 *   <li><em>Relay</em>: a member that forwards frames between two others.
 *   <li><em>Absence</em> ({@code outOfTouch}): a period in which a node was paused or unreachable.
 *   <li><em>Introduction</em>: a sender's notice that it has messages for a receiver that it cannot
 *       reach. A <em>witness</em> is a third member that forwards introductions and reports ended
 *       links.
 *   <li><em>Lateness</em>: the estimated queueing delay of answers.
 *   <li><em>Patience</em>: how long a sender allows for a slow answer.
 *   <li><em>Repair</em>: a retransmission, or the use of a relay or stream for an unanswered
 *       packet. A {@code trial} is an attempt that counts against a {@code RepairBudget}.
 * </ul>
 *
 * <h2>Losses without a link</h2>
 *
 * <p>A receiver notices a loss on a link by itself: the offsets jump, or the link is never closed.
 * But if a sender stops before its first frame has arrived, the receiver has no link. That is
 * detected in six ways:
 *
 * <ul>
 *   <li>The sender is declared dead, or leaves during an absence of the receiver. {@code
 *       DepartureGaps} reports that.
 *   <li>The member list shows nothing, because a new process has taken the name. After an absence
 *       or a suspicion, {@code RestartCheck} asks members for their uptime.
 *   <li>The sender knows that it cannot reach the receiver. Its {@code Introducer} sends an
 *       introduction to a witness, whose {@code LossReporter} forwards it.
 *   <li>The receiver was absent for the sender's whole session. A witness that had a link from that
 *       sender reports the end of that link when the receiver returns.
 *   <li>The sender is killed after its leave. It has <em>greeted</em> each member when it left, by
 *       beginning a link without a message.
 *   <li>That sender never heard of the receiver, which is new. The members that it has greeted
 *       report the failure.
 * </ul>
 *
 * <p>A witness's report may no longer be true when it arrives, or the witness may have had a
 * network outage itself. So {@code ExpectedLinks} first gives the sender time to make contact. All
 * of these classes report a gap when unsure, report nothing if a link covers the case, and send
 * nothing while members reach each other. A loss goes undetected if the sender stops before it has
 * reached anybody, and the member list does not show that it stopped.
 *
 * <p>These classes read the state of links, peers and handler queues, and so share this package.
 */
@NullMarked
package io.memberlist.internal.channel;

import org.jspecify.annotations.NullMarked;
