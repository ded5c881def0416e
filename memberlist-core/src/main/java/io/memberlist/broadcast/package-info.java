/**
 * Gossip building blocks for applications: a transmit-limited queue and cluster-wide broadcasts.
 *
 * <p>Start at {@link io.memberlist.broadcast.ClusterBroadcast}, or at {@link
 * io.memberlist.broadcast.TransmitLimitedQueue} for a single node's messages. Uses no other package
 * of the library.
 */
@NullMarked
package io.memberlist.broadcast;

import org.jspecify.annotations.NullMarked;
