package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Answers a ping.
 *
 * @param seqNo u32 of the ping
 * @param payload of the ping delegate; null if absent
 */
public record Ack(int seqNo, byte @Nullable [] payload) implements Message {
  public static final Body BODY = Body.of("u32 SeqNo", "bytes Payload");

  /** What was read. */
  public Ack(RecordValues read) {
    this(read.u32(0), read.bytes(1));
  }

  @Override
  public void fill(RecordValues values) {
    values.setU32(0, seqNo).set(1, payload);
  }
}
