package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Packs several messages into one compound message.
 *
 * <pre> 07 | n | n lengths, u16 | parts </pre>
 */
public final class CompoundLayer {

  static final int MAX_PARTS = 255;
  static final int MAX_PART_LENGTH = 0xffff;

  /** The header consists of the type byte and the number of parts. */
  public static final int HEADER_LENGTH = 2;

  /** Each part adds its 16-bit length. */
  public static final int PART_OVERHEAD = 2;

  /**
   * The contents of a compound message.
   *
   * @param parts the complete parts
   * @param missing the number of announced parts that were cut off
   */
  public record Parts(List<Buf> parts, int missing) {}

  private CompoundLayer() {}

  /**
   * Splits a compound message.
   *
   * @param body the bytes after the type byte
   * @throws MalformedMessageException if the table of lengths is truncated
   */
  public static Parts decode(Buf body) {
    if (body.isEmpty()) {
      throw CodecRefusal.COMPOUND_MALFORMED.at(body.offset(), "a compound without number of parts");
    }
    int announced = body.u8(0);
    if (body.length() < 1 + PART_OVERHEAD * announced) {
      throw CodecRefusal.COMPOUND_MALFORMED.at(
          body.offset() + body.length(),
          "a compound of " + announced + " parts ends inside their lengths");
    }
    Buf lengths = body.skip(1);
    Buf rest = lengths.skip(PART_OVERHEAD * announced);
    var parts = new ArrayList<Buf>(announced);
    for (int i = 0; i < announced && lengths.u16(PART_OVERHEAD * i) <= rest.length(); i++) {
      int length = lengths.u16(PART_OVERHEAD * i);
      parts.add(rest.slice(0, length));
      rest = rest.skip(length);
    }
    return new Parts(parts, announced - parts.size());
  }

  static int encodedLength(List<byte[]> messages) {
    int length = HEADER_LENGTH;
    for (byte[] message : messages) {
      length += PART_OVERHEAD + message.length;
    }
    return length;
  }

  /**
   * Writes a compound message.
   *
   * @param messages at most 255 messages of 1 to 65535 bytes each
   */
  static void encode(List<byte[]> messages, byte[] target, int offset) {
    if (messages.size() > MAX_PARTS) {
      throw new IllegalArgumentException(
          messages.size() + " messages do not fit a compound, at most 255 do");
    }
    var out = ByteBuffer.wrap(target).position(offset);
    out.put((byte) MessageType.COMPOUND).put((byte) messages.size());
    for (byte[] message : messages) {
      if (message.length == 0 || message.length > MAX_PART_LENGTH) {
        throw new IllegalArgumentException(
            "a part of a compound has 1 to 65535 bytes, not " + message.length);
      }
      out.putShort((short) message.length);
    }
    messages.forEach(out::put);
  }
}
