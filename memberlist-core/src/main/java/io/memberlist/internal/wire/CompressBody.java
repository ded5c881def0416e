package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * The body of a compress message.
 *
 * @param algorithm {@link #LZW}; any other value is unsupported
 * @param data the compressed bytes, or null if nil or missing
 */
public record CompressBody(int algorithm, byte @Nullable [] data) {

  public static final int LZW = 0;

  /** The maximum length of a {@link #header}. */
  public static final int MAX_HEADER_LENGTH = 17;

  public static final BodySchema SCHEMA = BodySchema.of("u8 Algo", "bytes Buf");

  public CompressBody(FieldValues values) {
    this((int) values.number(0), values.bytes(1));
  }

  /** Encodes everything that precedes the compressed data, including the type byte. */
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
