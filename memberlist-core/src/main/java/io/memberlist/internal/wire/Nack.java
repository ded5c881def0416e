package io.memberlist.internal.wire;

/**
 * Tells the requester of an indirect ping that the target did not answer in time.
 *
 * @param seqNo the request's sequence number, unsigned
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
