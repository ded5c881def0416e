/**
 * Log lines, escaped and rate-limited so that peers cannot forge or flood them.
 *
 * <p>The core only creates {@link io.memberlist.internal.log.LogEvent}s. May use {@code guard} and
 * {@code transport}.
 */
@NullMarked
package io.memberlist.internal.log;

import org.jspecify.annotations.NullMarked;
