/**
 * The rules of the protocol: probing, suspicion, gossip and push/pull. This package has no I/O,
 * clock, thread or randomness of its own; all of them are passed in.
 *
 * <p>The same inputs give the same outputs, byte for byte. So nothing iterates over {@code Set.of},
 * {@code Map.of} or a hash map keyed by identity, whose order differs from one JVM to the next.
 *
 * <p>Start at {@link io.memberlist.internal.core.Protocol}.
 */
@NullMarked
package io.memberlist.internal.core;

import org.jspecify.annotations.NullMarked;
