/**
 * Sends and receives cluster events over a channel. Start at {@code ClusterEvents}. A received
 * event goes from {@code EventChannel} through {@code EventGate} and {@code EventReader} to {@code
 * EventListeners}.
 *
 * <p>{@code EventSender} encodes an event as an {@code EventMessage} when it is published, and
 * passes it to {@code EventChannel} after the commit. {@code LocalEvents} queues the original for
 * local listeners. The receiver looks up the type behind the event's name in {@code
 * ClusterEventTypes}. Class names are never sent. {@code HeardTypes} finds the types in the
 * listeners' declarations.
 *
 * <p>{@code EarlyEvents} keeps what is published before the node starts, until {@code NodeStart}
 * reports the first attempt to join. {@code Backpressure} implements {@code awaitRoom}, and {@code
 * MissedNotices} tells listeners of lost events, with a rate limit.
 */
@NullMarked
package io.memberlist.spring.internal.events;

import org.jspecify.annotations.NullMarked;
