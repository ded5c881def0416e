package io.memberlist.simulator.network;

/** The dialling side of a stream; each stream ends with exactly one of the last three calls. */
public interface StreamCaller {

  /** Called when the connection is established, so that the caller can {@link SimStream#write}. */
  void connected(SimStream stream);

  /** Called with all that the peer wrote before closing, which may be empty or truncated. */
  void answered(byte[] bytes);

  /** The peer wrote these bytes and left the stream open, which then timed out or was reset. */
  default void brokenOff(byte[] bytes, StreamFailure why) {
    answered(bytes);
  }

  /** Called if the stream fails without a response. */
  void failed(StreamFailure why);
}
