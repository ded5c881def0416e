package io.memberlist.internal.wire;

/**
 * A relay got no ack in time.
 *
 * @param seqNo u32 of the request
 */
public record Nack(int seqNo) implements Message {
  static final Body BODY = Body.of("u32 SeqNo");

  Nack(RecordValues read) {
    this(read.u32(0));
  }

  @Override
  public void fill(RecordValues values) {
    values.setU32(0, seqNo);
  }
}
