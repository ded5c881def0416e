package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a ping.
 *
 * @param seqNo the ping's sequence number, unsigned
 * @param payload the ping delegate's payload, or null if absent
 */
public record Ack(int seqNo, byte @Nullable [] payload) implements Message {
  public static final BodySchema SCHEMA = BodySchema.of("u32 SeqNo", "bytes Payload");

  public Ack(FieldValues values) {
    this(values.u32(0), values.bytes(1));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo).set(1, payload);
  }
}
