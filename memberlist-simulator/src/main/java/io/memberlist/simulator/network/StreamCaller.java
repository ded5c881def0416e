package io.memberlist.simulator.network;

import io.memberlist.Internal;

/**
 * The dialling side of a stream; each stream ends with exactly one of the last three calls.
 *
 * @hidden
 */
@Internal
public interface StreamCaller {

  /** The connection is there: time to {@link SimStream#write}. */
  void connected(SimStream stream);

  /** Everything the peer wrote until it closed; may be nothing, or broken off. */
  void answered(byte[] bytes);

  /** The peer wrote these bytes and left the stream open, which then timed out or was reset. */
  default void brokenOff(byte[] bytes, StreamFailure why) {
    answered(bytes);
  }

  /** Nothing came of it. */
  void failed(StreamFailure why);
}
