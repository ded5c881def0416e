package io.memberlist.cli.decode;

import org.jspecify.annotations.Nullable;

/**
 * A UDP datagram or TCP segment of a captured frame.
 *
 * @param tcp null for UDP
 * @param from the sender's {@code host:port}, IPv6 in brackets
 * @param to the receiver's {@code host:port}
 * @param fromPort sender's port
 * @param toPort receiver's port
 * @param payload the captured part of the payload
 * @param missing the number of payload bytes lost to truncation
 */
record Segment(
    @Nullable Tcp tcp,
    String from,
    String to,
    int fromPort,
    int toPort,
    byte[] payload,
    int missing) {

  /**
   * The sequence number and flags of a TCP header.
   *
   * @param sequence the sequence number
   * @param syn whether the segment opens its direction of the connection
   * @param ack the ACK flag; together with {@code syn}, it identifies the server
   * @param fin whether the sender closes after this payload
   * @param rst whether the connection is reset
   */
  record Tcp(int sequence, boolean syn, boolean ack, boolean fin, boolean rst) {}

  /** Returns whether the segment is from or to the port; 0 matches all ports. */
  boolean concerns(int port) {
    return port == 0 || fromPort == port || toPort == port;
  }
}
