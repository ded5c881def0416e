package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Reads the fields of frames and reports, and refuses values that are out of range. */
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

  /** Names of nodes and channels have at most 255 bytes, which bounds what a receiver keeps. */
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
