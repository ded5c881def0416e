package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The record of a compression wrapper.
 *
 * @param algorithm {@link #LZW}, or what nobody knows
 * @param data compressed bytes; null if nil or missing
 */
public record CompressBody(int algorithm, byte @Nullable [] data) {

  public static final int LZW = 0;

  /** Most bytes of a {@link #header}. */
  public static final int MAX_HEADER_LENGTH = 17;

  public static final BodySchema SCHEMA = BodySchema.of("u8 Algo", "bytes Buf");

  /** What was read. */
  public CompressBody(FieldValues values) {
    this((int) values.number(0), values.bytes(1));
  }

  /** All of a wrapper that is in front of the data, type byte included. */
  public static byte[] header(int dataLength) {
    return new MsgpackWriter()
        .type(MessageType.COMPRESS)
        .mapHeader(2)
        .bytes(SCHEMA.name(0))
        .unsigned(LZW)
        .bytes(SCHEMA.name(1))
        .bytesHeader(dataLength)
        .toByteArray();
  }
}
