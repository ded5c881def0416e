package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Answers a ping.
 *
 * @param seqNo u32 of the ping
 * @param payload of the ping delegate; null if absent
 */
public record Ack(int seqNo, byte @Nullable [] payload) implements Message {
  public static final BodySchema SCHEMA = BodySchema.of("u32 SeqNo", "bytes Payload");

  /** What was read. */
  public Ack(FieldValues values) {
    this(values.u32(0), values.bytes(1));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo).set(1, payload);
  }
}
