/**
 * Sends and receives cluster events over a channel. Start at {@code EventChannel}.
 *
 * <p>{@code ClusterEvents} has its {@code EventSender} send each event as an {@code EventMessage}
 * on {@code EventChannel}, and {@code LocalEvents} hands the original to local listeners. The
 * receiver looks up the type behind the event's name in {@code ClusterEventTypes}. Class names are
 * never sent. {@code HeardTypes} finds the types in the listeners' declarations.
 *
 * <p>{@code EarlyEvents} keeps what is published before the node starts, until {@code NodeStart}
 * reports the first attempt to join. {@code Backpressure} implements {@code awaitRoom}, and {@code
 * MissedNotices} tells listeners of lost events, with a rate limit.
 */
@NullMarked
package io.memberlist.spring.internal.events;

import org.jspecify.annotations.NullMarked;
