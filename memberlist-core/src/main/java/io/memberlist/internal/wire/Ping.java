package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Asks a node for an ack.
 *
 * @param seqNo the sequence number, unsigned, which the ack echoes
 * @param node the intended recipient's name, or empty for any node
 * @param source the address to reply to, or null if absent
 * @param sourceNode the sender's name, or empty if absent
 * @param frame a channel's frame, which other implementations ignore; null in a probe
 */
public record Ping(
    int seqNo,
    String node,
    @Nullable NodeAddress source,
    String sourceNode,
    byte @Nullable [] frame)
    implements Message {
  /**
   * The sequence number of a TCP ping that asks the receiver to keep the connection open after its
   * ack, until one of the two processes exits.
   */
  public static final int KEEP_OPEN_SEQ_NO = 0;

  public static final BodySchema SCHEMA =
      BodySchema.of(
          "u32 SeqNo",
          "text Node",
          "bytes? SourceAddr",
          "u16? SourcePort",
          "text? SourceNode",
          BodySchema.CHANNEL_FIELD);

  public Ping(int seqNo, String node, @Nullable NodeAddress source, String sourceNode) {
    this(seqNo, node, source, sourceNode, null);
  }

  public Ping(FieldValues values) {
    this(
        values.u32(0),
        values.text(1),
        values.addressOrNull(2),
        values.text(4),
        values.bytesOrNull(5));
  }

  public Ping withFrame(byte[] newFrame) {
    return new Ping(seqNo, node, source, sourceNode, newFrame);
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo).set(1, node).set(2, source).set(4, sourceNode).set(5, frame);
  }
}
