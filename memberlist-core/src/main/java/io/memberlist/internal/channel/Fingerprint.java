package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import java.io.IOException;

/**
 * Tells Go programs from releases of this library that have no channels. Go compresses every
 * message on a stream, even an ack that grows by it, which no release of this library does.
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

  /** Returns the fingerprint of a channel's node. A mock of a channel recognises nobody. */
  static Fingerprint of(Channel channel) {
    return channel instanceof OpenChannel open ? open::isGoProgram : member -> false;
  }
}
