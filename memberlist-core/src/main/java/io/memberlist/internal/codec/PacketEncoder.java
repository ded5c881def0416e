package io.memberlist.internal.codec;

import java.util.List;
import java.util.function.Supplier;

/**
 * Messages to one packet: compound, compression, CRC, encryption, label. Not thread-safe: reuses
 * its buffers.
 */
public final class PacketEncoder {

  private final Supplier<CodecSettings> settings;
  private final NonceSource nonces;
  private final CryptoLayer crypto = new CryptoLayer();
  private final CompressionLayer compression = new CompressionLayer();
  private final byte[] nonce = new byte[CryptoLayer.NONCE_LENGTH];

  private byte[] plain = {};
  private byte[] compressed = {};
  private byte[] packet = {};
  private int labelLength;

  /** Settings are asked anew for each packet. */
  public PacketEncoder(Supplier<CodecSettings> settings, NonceSource nonces) {
    this.settings = settings;
    this.nonces = nonces;
  }

  /**
   * Encodes one packet; more than one message become a compound. The result is in {@link #buffer()}
   * from 0 until the next call.
   *
   * @param messages complete messages with type byte, at most 255, none empty
   * @param crc whether the receiver is known to understand the checksum
   * @return number of bytes, label included
   */
  public int encode(List<byte[]> messages, boolean crc) {
    var current = settings.get();
    Buf message = combine(messages);
    if (current.compress()) {
      compressed =
          ensureCapacity(
              CrcLayer.HEADER_LENGTH + CompressionLayer.HEADER_RESERVE + message.length(),
              compressed);
      var wrapped =
          compression.encode(message, compressed, CrcLayer.HEADER_LENGTH, message.length() - 1);
      message = wrapped == null ? message : wrapped;
    }
    if (crc) {
      message = CrcLayer.encode(message);
    }
    byte[] header = LabelLayer.header(current.label());
    labelLength = header.length;
    int end = writePayload(message, current);
    System.arraycopy(header, 0, packet, 0, labelLength);
    return end;
  }

  /** Holds the packet last encoded. */
  public byte[] buffer() {
    return packet;
  }

  /** Bytes of the packet last encoded that are label header. */
  public int labelLength() {
    return labelLength;
  }

  /** Bytes that label, encryption and, if so, CRC add to a packet under the present settings. */
  public static int overhead(CodecSettings settings, boolean crc) {
    return LabelLayer.overhead(settings.label())
        + (settings.encryptionKeys() == null
            ? 0
            : CryptoLayer.overhead(settings.encryptionVersion()))
        + (crc ? CrcLayer.HEADER_LENGTH : 0);
  }

  /** All messages as one, with room for a CRC header in front. */
  private Buf combine(List<byte[]> messages) {
    boolean single = messages.size() == 1;
    if (messages.isEmpty() || single && messages.get(0).length == 0) {
      throw new IllegalArgumentException("a packet needs messages, and each of them its type byte");
    }
    int length = single ? messages.get(0).length : CompoundLayer.encodedLength(messages);
    plain = ensureCapacity(CrcLayer.HEADER_LENGTH + length, plain);
    if (single) {
      System.arraycopy(messages.get(0), 0, plain, CrcLayer.HEADER_LENGTH, length);
    } else {
      CompoundLayer.encode(messages, plain, CrcLayer.HEADER_LENGTH);
    }
    return new Buf(plain, CrcLayer.HEADER_LENGTH, length);
  }

  /** Puts the rest of the packet behind the place of the label and returns its end. */
  private int writePayload(Buf message, CodecSettings current) {
    var keys = current.encryptionKeys();
    if (keys == null) {
      packet = ensureCapacity(labelLength + message.length(), packet);
      System.arraycopy(message.array(), message.offset(), packet, labelLength, message.length());
      return labelLength + message.length();
    }
    int version = current.encryptionVersion();
    packet =
        ensureCapacity(labelLength + CryptoLayer.sealedLength(version, message.length()), packet);
    nonces.next(nonce);
    byte[] associated = LabelLayer.bytes(current.label());
    return labelLength
        + crypto.seal(keys, version, nonce, message, associated, packet, labelLength);
  }

  private static byte[] ensureCapacity(int length, byte[] buffer) {
    return buffer.length >= length ? buffer : new byte[Math.max(length, buffer.length * 5 / 4)];
  }
}
