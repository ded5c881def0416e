/**
 * The transport SPI, the UDP/TCP transport and an in-memory one.
 *
 * <p>Start at {@link io.memberlist.transport.Transport}. May use {@code internal.net} and {@code
 * metrics}, and the exceptions of the root package.
 */
@NullMarked
package io.memberlist.transport;

import org.jspecify.annotations.NullMarked;
