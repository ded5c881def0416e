package io.memberlist.internal.node;

import io.memberlist.internal.codec.CodecPool;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Encodes packets on the caller's thread and hands them to the network. */
final class PacketSender {

  private final NodeRuntime runtime;
  private final boolean requireNodeNames;
  private final Measurements measurements;
  private final CodecPool<PacketEncoder> encoders;

  PacketSender(LocalNode localNode) {
    runtime = localNode.runtime;
    requireNodeNames = localNode.config().requireNodeNames();
    measurements = localNode.measurements;
    encoders = new CodecPool<>(() -> new PacketEncoder(localNode::settings, runtime.nonces()));
  }

  /**
   * Sends the messages as one packet.
   *
   * @param crc whether the receiver is known to understand the checksum
   * @param kind the {@code MESSAGES_SENT_…} counter to increment
   * @throws IllegalArgumentException if a node name is required and missing
   * @throws IOException if the transport fails
   */
  void send(Address to, List<byte[]> messages, boolean crc, Metric kind) throws IOException {
    requireName(to);
    var encoder = encoders.borrow();
    try {
      int length = encode(encoder, messages, crc, kind);
      runtime.send(encoder.buffer(), length, to);
      measurements.packetSent(kind, messages.getFirst(), to, length);
    } finally {
      encoders.release(encoder);
    }
  }

  /** Sends without creating a socket address, which simulations do not need. */
  void send(NodeAddress to, String name, List<byte[]> messages, boolean crc, Metric kind)
      throws IOException {
    if (requireNodeNames || measurements.hasObserver()) {
      send(Addresses.target(to, name), messages, crc, kind);
      return;
    }
    var encoder = encoders.borrow();
    try {
      int length = encode(encoder, messages, crc, kind);
      runtime.send(encoder.buffer(), length, to, name);
    } finally {
      encoders.release(encoder);
    }
  }

  private int encode(PacketEncoder encoder, List<byte[]> messages, boolean crc, Metric kind) {
    // A channel sizes its frames to fit as they are, so compression would only delay them.
    boolean frame =
        kind == Metric.MESSAGES_SENT_APPLICATION && messages.getFirst()[0] != MessageType.USER;
    int length = encoder.encode(messages, crc, !frame);
    measurements.count(Metric.UDP_SENT, length - encoder.labelLength());
    measurements.count(kind);
    return length;
  }

  /** Encodes a dummy packet, because the first use of a cipher is slow. */
  byte[] warmUp() {
    var encoder = encoders.borrow();
    int length = encoder.encode(List.of(new byte[] {MessageType.USER}), true);
    var packet = Arrays.copyOf(encoder.buffer(), length);
    encoders.release(encoder);
    return packet;
  }

  /** Rejects an address without a node name if {@code requireNodeNames} is set. */
  void requireName(Address to) {
    if (requireNodeNames && (to.nodeName() == null || to.nodeName().isEmpty())) {
      throw new IllegalArgumentException(
          "node names are required (requireNodeNames), but " + to + " was addressed without one");
    }
  }
}
