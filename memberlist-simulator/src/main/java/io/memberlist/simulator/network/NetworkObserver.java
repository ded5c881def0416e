package io.memberlist.simulator.network;

import io.memberlist.internal.wire.NodeAddress;

/**
 * Observes all network traffic. Endpoints are identified by number, and times are nanoseconds of
 * virtual time. Observers must not keep or modify the arrays.
 */
public interface NetworkObserver {

  /** An endpoint sent a packet, the first {@code length} bytes of the buffer. */
  default void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {}

  /** The network lost a packet. */
  default void packetLost(long now, int from, NodeAddress to, int length) {}

  /** A packet was delivered to an endpoint. */
  default void packetDelivered(long now, int from, int to, byte[] packet) {}

  /** Bytes were written to a stream. */
  default void streamWritten(long now, int from, int to, byte[] bytes) {}

  /** A stream failed. */
  default void streamFailed(long now, int from, NodeAddress to, StreamFailure why) {}
}
