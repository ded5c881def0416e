package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import java.io.IOException;

/**
 * Finds out whether a member that does not support channels runs the Go memberlist or an older
 * release of this library. Go compresses every message over TCP, even an ack that becomes larger;
 * this library never compresses such an ack.
 */
@FunctionalInterface
public interface Fingerprint {

  /**
   * Pings a member over TCP, and returns whether its ack is compressed, which identifies the Go
   * memberlist. A Go program whose compression is switched off is not recognised.
   *
   * @throws IOException if the member does not answer
   */
  boolean isGoProgram(Node member) throws IOException;

  /**
   * Returns a detector of Go members that sends its pings from the channel's node. For a mock
   * channel, the detector always answers false.
   */
  static Fingerprint of(Channel channel) {
    return channel instanceof OpenChannel open ? open::isGoProgram : member -> false;
  }
}
