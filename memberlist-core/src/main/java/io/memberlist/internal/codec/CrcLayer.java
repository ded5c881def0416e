package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The checksum of a packet, which is the outermost layer of the plaintext.
 *
 * <pre> 0c | crc32, 4 bytes | message </pre>
 */
public final class CrcLayer {

  public static final int HEADER_LENGTH = 5;

  private CrcLayer() {}

  /**
   * Returns whether the packet has a whole header. A truncated one fails later as an unknown type.
   */
  public static boolean isPresent(Buf packet) {
    return packet.length() >= HEADER_LENGTH && packet.u8(0) == MessageType.CRC;
  }

  /**
   * Verifies and removes the header of a packet for which {@link #isPresent} is true.
   *
   * @throws MalformedMessageException if the checksum does not match
   */
  public static Buf decode(Buf packet) {
    Buf message = packet.skip(HEADER_LENGTH);
    if (packet.u32(1) != crc(message)) {
      throw CodecRefusal.BAD_CRC.at(packet.offset(), "the checksum does not match");
    }
    return message;
  }

  /** Prepends the header in place. The message's array must have room for it before the offset. */
  static Buf encode(Buf message) {
    int at = message.offset() - HEADER_LENGTH;
    ByteBuffer.wrap(message.array()).put(at, (byte) MessageType.CRC).putInt(at + 1, crc(message));
    return new Buf(message.array(), at, HEADER_LENGTH + message.length());
  }

  private static int crc(Buf bytes) {
    var crc = new CRC32();
    crc.update(bytes.array(), bytes.offset(), bytes.length());
    return (int) crc.getValue();
  }
}
