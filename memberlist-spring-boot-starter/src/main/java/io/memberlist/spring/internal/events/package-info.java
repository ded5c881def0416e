/**
 * Sends and receives cluster events over a channel. Start at {@code EventChannel}.
 *
 * <p>{@code Backpressure} implements {@code awaitRoom}, and {@code MissedNotices} tells listeners
 * of lost events, with a rate limit.
 */
@NullMarked
package io.memberlist.spring.internal.events;

import org.jspecify.annotations.NullMarked;
