package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import java.io.IOException;

/**
 * Distinguishes members that run the Go memberlist from releases of this library without channels.
 * Go compresses every message on a stream, even an ack that becomes larger; this library never does
 * that.
 */
@FunctionalInterface
public interface Fingerprint {

  /**
   * Pings a member over a stream, and waits for the answer. A Go program whose compression is
   * switched off is not recognised.
   *
   * @throws IOException if the member does not answer
   */
  boolean isGoProgram(Node member) throws IOException;

  /**
   * Returns a fingerprint that pings from the channel's node. For a mock, it always answers false.
   */
  static Fingerprint of(Channel channel) {
    return channel instanceof OpenChannel open ? open::isGoProgram : member -> false;
  }
}
