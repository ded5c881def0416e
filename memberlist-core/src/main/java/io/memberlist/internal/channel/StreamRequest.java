package io.memberlist.internal.channel;

/** A frame that is to be sent over TCP. */
@FunctionalInterface
public interface StreamRequest {

  /**
   * Returns the frame's bytes. It is called once connected, so that an unreachable peer costs no
   * memory.
   *
   * @param reused whether the connection has already carried a frame
   */
  byte[] encode(boolean reused);

  /**
   * Returns whether more frames are likely to follow soon, so that they should share a connection.
   */
  default boolean wantsKeepAlive() {
    return false;
  }
}
