/**
 * Implements channels. Every pair of sender and receiver has one numbered byte stream per channel,
 * called a link, whose frames travel in an extra field of pings and acks that other implementations
 * ignore. {@code Sender} and {@code Receiver} are its two ends. The clock, the threads and the
 * network come from a {@code ChannelHost}.
 *
 * <h2>Losses without a link</h2>
 *
 * <p>A receiver notices a loss on a link by itself: the offsets jump, or the link is never closed.
 * But a sender that ends before its first frame has arrived leaves no link. Each way for that to
 * happen has its own evidence:
 *
 * <ul>
 *   <li>The member list shows the sender's death, or a leave that the receiver was away for: {@code
 *       DepartureGaps}.
 *   <li>The list shows nothing, because a new process has taken the name. After an absence or a
 *       suspicion, {@code RestartCheck} asks members for their uptime.
 *   <li>The sender knows that it cannot reach the receiver. Its {@code Introducer} leaves word with
 *       a third member, the witness, whose {@code LossReporter} passes it on.
 *   <li>The receiver was away for the sender's whole life. A witness that had a link of its own
 *       reports the end of that link when the receiver returns.
 * </ul>
 *
 * <p>A report may be outdated, or come from a witness that was cut off itself. So {@code
 * ExpectedLinks} first gives the sender time to show up. All of these err towards a gap, stay
 * silent where a link tells the story, and send nothing while members reach each other. The limit
 * is a sender that ends before it has reached anybody, and whose end the list does not show.
 *
 * <p>They read the state of links, peers and handler queues alike, and so share this package.
 */
@NullMarked
package io.memberlist.internal.channel;

import org.jspecify.annotations.NullMarked;
