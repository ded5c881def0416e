/**
 * Gossip building blocks for applications: a transmit-limited queue and cluster-wide broadcasts.
 *
 * <p>Start at {@link io.memberlist.broadcast.ClusterBroadcast}, or at {@link
 * io.memberlist.broadcast.TransmitLimitedQueue} for a single node's messages. Uses no other package
 * of the library.
 *
 * <p>{@link io.memberlist.broadcast.ClusterBroadcastOptions} sets the limits of a cluster-wide
 * broadcast. A queue holds each message as a {@link io.memberlist.broadcast.Broadcast}: a {@link
 * io.memberlist.broadcast.NamedBroadcast} replaces an earlier one of the same name, and a {@link
 * io.memberlist.broadcast.UniqueBroadcast} never replaces another.
 */
@NullMarked
package io.memberlist.broadcast;

import org.jspecify.annotations.NullMarked;
