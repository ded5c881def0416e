package io.memberlist.internal.codec;

import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Refusal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Several messages in one.
 *
 * <pre> 07 | n | n lengths, u16 | parts </pre>
 */
public final class CompoundLayer {

  static final int MAX_PARTS = 255;
  static final int MAX_PART_LENGTH = 0xffff;

  /** In front of the lengths. */
  public static final int HEADER_LENGTH = 2;

  /** Of each part. */
  public static final int PART_OVERHEAD = 2;

  /**
   * What a compound holds.
   *
   * @param parts that are complete
   * @param missing how many more were announced
   */
  public record Parts(List<Buf> parts, int missing) {}

  private CompoundLayer() {}

  /**
   * Splits a compound.
   *
   * @param body bytes behind the type byte
   * @throws MalformedMessageException if not even the lengths are there
   */
  public static Parts decode(Buf body) {
    if (body.isEmpty()) {
      throw Refusal.COMPOUND_MALFORMED.at(body.offset(), "a compound without number of parts");
    }
    int announced = body.u8(0);
    if (body.length() < 1 + PART_OVERHEAD * announced) {
      throw Refusal.COMPOUND_MALFORMED.at(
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
   * Writes a compound.
   *
   * @param messages at most 255, each of 1 to 65535 bytes: a length that does not fit, or an empty
   *     part, must never be sent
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
