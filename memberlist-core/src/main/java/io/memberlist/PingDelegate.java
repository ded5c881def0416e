package io.memberlist;

import java.time.Duration;

/** Adds a payload to ping responses and is notified of round-trip times. */
public interface PingDelegate {

  /**
   * Returns the payload for every ping response, which must fit into a packet. Called on the
   * protocol thread, so it must be quick and not block.
   */
  default byte[] ackPayload() {
    return new byte[0];
  }

  /** Called on the callbacks thread when a probed node responds directly. */
  default void notifyPingComplete(Node node, Duration rtt, byte[] payload) {}
}
