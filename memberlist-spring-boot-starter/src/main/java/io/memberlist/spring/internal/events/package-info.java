/**
 * Cluster events on their channel. Start at {@code EventChannel}.
 *
 * <p>{@code Backpressure} implements {@code awaitRoom}, and {@code MissedNotices} limits the
 * notices of losses.
 */
@NullMarked
package io.memberlist.spring.internal.events;

import org.jspecify.annotations.NullMarked;
