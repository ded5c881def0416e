package io.memberlist.internal.wire;

/**
 * A relay got no ack in time.
 *
 * @param seqNo u32 of the request
 */
public record Nack(int seqNo) implements Message {
  static final BodySchema SCHEMA = BodySchema.of("u32 SeqNo");

  Nack(FieldValues values) {
    this(values.u32(0));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo);
  }
}
