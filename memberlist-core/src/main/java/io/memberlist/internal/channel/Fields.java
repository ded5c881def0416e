package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Reads the fields of the channel protocol's wire formats, and rejects out-of-range values. */
final class Fields {

  private Fields() {}

  static <E extends Enum<E>> E readConstant(ByteBuffer in, E[] constants) {
    int code = in.get() & 0xff;
    if (code >= constants.length) {
      throw new IllegalArgumentException("unknown code " + code);
    }
    return constants[code];
  }

  static long readOffset(ByteBuffer in) {
    long offset = in.getLong();
    if (offset < 0 || offset > Frame.MAX_OFFSET) {
      throw new IllegalArgumentException("a number is out of range");
    }
    return offset;
  }

  /**
   * Reads a node or channel name. The 255-byte limit bounds the memory that a receiver uses for it.
   */
  static String readName(ByteBuffer in) throws CharacterCodingException {
    int length = in.getShort() & 0xffff;
    if (length > 255) {
      throw new IllegalArgumentException("a name has " + length + " bytes");
    }
    var bytes = new byte[length];
    in.get(bytes);
    return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }
}
