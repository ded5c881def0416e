package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a ping.
 *
 * @param seqNo the ping's sequence number, unsigned
 * @param payload the ping delegate's payload, or null if absent
 * @param frame the answer to the frame in a channel's ping; null in a plain ack
 */
public record Ack(int seqNo, byte @Nullable [] payload, byte @Nullable [] frame)
    implements Message {
  public static final BodySchema SCHEMA =
      BodySchema.of("u32 SeqNo", "bytes Payload", BodySchema.CHANNEL_FIELD);

  public Ack(int seqNo, byte @Nullable [] payload) {
    this(seqNo, payload, null);
  }

  public Ack(FieldValues values) {
    this(values.u32(0), values.bytes(1), values.bytesOrNull(2));
  }

  /** Returns whether this answers a channel's ping, whose sequence number has its top bit set. */
  public boolean isForChannel() {
    return seqNo < 0;
  }

  /** Returns the frame, which is empty if the peer has no channels. */
  public byte[] frameOrEmpty() {
    return frame == null ? new byte[0] : frame;
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, seqNo).set(1, payload).set(2, frame);
  }
}
