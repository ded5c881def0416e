package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Asks for an ack.
 *
 * @param seqNo u32, echoed in the ack
 * @param node intended target; empty for anybody
 * @param source address to answer to; null if the pinger did not say
 * @param sourceNode name of the pinger; empty if it did not say
 */
public record Ping(int seqNo, String node, @Nullable NodeAddress source, String sourceNode)
    implements Message {
  /**
   * The number of a ping over a stream that the other side may leave open afterwards, until one of
   * the two processes ends.
   */
  public static final int KEEP_OPEN_SEQ_NO = 0;

  public static final BodySchema SCHEMA =
      BodySchema.of(
          "u32 SeqNo", "text Node", "bytes? SourceAddr", "u16? SourcePort", "text? SourceNode");

  /** What was read. */
  public Ping(FieldValues values) {
    this(values.u32(0), values.text(1), values.addressOrNull(2), values.text(4));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo).set(1, node).set(2, source).set(4, sourceNode);
  }
}
