package io.memberlist.cli.decode;

import java.time.Instant;

/**
 * One captured frame.
 *
 * @param number its position in the capture, from 1
 * @param time when it was captured
 * @param linkType the pcap link-layer type
 * @param bytes the captured bytes, possibly truncated
 * @param wireLength the original length in bytes
 */
record CapturedFrame(long number, Instant time, int linkType, byte[] bytes, int wireLength) {

  /**
   * Returns the original length, but at least the captured length, in case the capture is corrupt.
   */
  int length() {
    return Math.max(bytes.length, wireLength);
  }

  /** Returns whether the frame is truncated. */
  boolean cut() {
    return bytes.length < wireLength;
  }

  /** Returns a message that says how much of the frame was captured. */
  String cutText() {
    return "captured " + bytes.length + " of " + wireLength + " bytes (snap length)";
  }
}
