package io.memberlist.internal.codec;

import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Refusal;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * Checksum of a packet, outermost layer of the plaintext.
 *
 * <pre> 0c | crc32, 4 bytes | message </pre>
 */
public final class CrcLayer {

  public static final int HEADER_LENGTH = 5;

  private CrcLayer() {}

  /** Whether there is a header; {@code 0c} alone is not one and is refused later as a type. */
  public static boolean isPresent(Buf packet) {
    return packet.length() >= HEADER_LENGTH && packet.u8(0) == MessageType.CRC;
  }

  /**
   * Checks and removes a header that {@link #isPresent}.
   *
   * @throws MalformedMessageException if the checksum is another
   */
  public static Buf decode(Buf packet) {
    Buf message = packet.skip(HEADER_LENGTH);
    if (packet.u32(1) != crc(message)) {
      throw Refusal.BAD_CRC.at(packet.offset(), "the checksum does not match");
    }
    return message;
  }

  /** Puts a header right in front of the message, where its array must have room. */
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
