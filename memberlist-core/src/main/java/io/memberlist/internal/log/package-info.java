/**
 * Escapes and rate-limits log lines, so that peers can neither forge nor flood them.
 *
 * <p>The protocol only creates {@link io.memberlist.internal.log.LogEvent}s. This package may
 * depend on {@code guard} and {@code transport}.
 */
@NullMarked
package io.memberlist.internal.log;

import org.jspecify.annotations.NullMarked;
