/**
 * The protocol: member table, probing, suspicion, gossip and push/pull. Pure: no I/O, no clock, no
 * thread, no chance of its own; everything comes in as arguments.
 *
 * <p>The same inputs give the same outputs, byte for byte. So nothing iterates over {@code Set.of},
 * {@code Map.of} or anything keyed by identity, whose order differs from one JVM to the next.
 *
 * <p>Start at {@link io.memberlist.internal.core.Protocol}. May use the API package, {@code
 * broadcast} and {@code wire}.
 */
@NullMarked
package io.memberlist.internal.core;

import org.jspecify.annotations.NullMarked;
