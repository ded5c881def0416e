package io.memberlist.transport;

import java.net.InetSocketAddress;

/**
 * Handles received packets; called by the transport's reading thread, one packet at a time per
 * thread.
 */
@FunctionalInterface
public interface PacketListener {

  /**
   * Called when a packet of at least one byte arrives.
   *
   * @param buffer the data; the transport may reuse it once this method returns
   * @param offset first byte
   * @param length number of bytes
   * @param from sender
   * @param receivedNanos {@code System.nanoTime()} right after the packet was received
   */
  void onPacket(byte[] buffer, int offset, int length, InetSocketAddress from, long receivedNanos);

  /**
   * Called when the transport has failed and can no longer receive, which also stops the node.
   *
   * @param why the cause
   */
  default void onFailure(Throwable why) {}
}
