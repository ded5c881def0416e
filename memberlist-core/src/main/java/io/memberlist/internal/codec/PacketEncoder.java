package io.memberlist.internal.codec;

import io.memberlist.internal.wire.MessageType;
import java.util.List;
import java.util.function.Supplier;

/**
 * Encodes messages into a packet by applying the layers in order: compound, compression, checksum,
 * encryption, label. Not thread-safe, as it reuses its buffers.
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

  /**
   * Creates an encoder that fetches the settings for each packet, so that changes apply at once.
   */
  public PacketEncoder(Supplier<CodecSettings> settings, NonceSource nonces) {
    this.settings = settings;
    this.nonces = nonces;
  }

  /**
   * Encodes one packet, as a compound if there are several messages. The result starts at index 0
   * of {@link #buffer()} and is valid until the next call.
   *
   * @param messages at most 255 encoded messages, each starting with its type byte
   * @param crc whether the receiver is known to understand the checksum
   * @return the length of the packet, including the label
   */
  public int encode(List<byte[]> messages, boolean crc) {
    return encode(messages, crc, true);
  }

  /** Encodes one packet, and compresses it only if that is both configured and wanted. */
  public int encode(List<byte[]> messages, boolean crc, boolean compressible) {
    var current = settings.get();
    Buf message = combine(messages, !crc && needsLength(messages, current));
    if (compressible && current.compress()) {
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

  /** Returns the array that holds the last packet. */
  public byte[] buffer() {
    return packet;
  }

  /** Returns the length of the last packet's label header. */
  public int labelLength() {
    return labelLength;
  }

  /** Returns the number of bytes that label, encryption and checksum add to a packet. */
  public static int overhead(CodecSettings settings, boolean crc) {
    return LabelLayer.overhead(settings.label())
        + (settings.encryptionKeys() == null
            ? 0
            : CryptoLayer.overhead(settings.encryptionVersion()))
        + (crc ? CrcLayer.HEADER_LENGTH : 0);
  }

  /**
   * Returns whether a lone message must go into a compound, which states its length. A user message
   * has no length of its own, so without a checksum a changed encryption version could cut off an
   * end that looks like padding.
   */
  private static boolean needsLength(List<byte[]> messages, CodecSettings current) {
    if (messages.size() != 1 || current.encryptionKeys() == null) {
      return false;
    }
    byte[] message = messages.getFirst();
    return message.length > 0
        && message[0] == MessageType.USER
        && message.length <= CompoundLayer.MAX_PART_LENGTH
        && current.encryptionVersion() != CryptoLayer.PADDED_VERSION
        && CryptoLayer.endsInPadding(message);
  }

  /** Combines the messages into one, leaving space before it for a checksum header. */
  private Buf combine(List<byte[]> messages, boolean alwaysCompound) {
    boolean single = messages.size() == 1 && !alwaysCompound;
    if (messages.isEmpty() || single && messages.getFirst().length == 0) {
      throw new IllegalArgumentException("a packet needs messages, and each of them its type byte");
    }
    int length = single ? messages.getFirst().length : CompoundLayer.encodedLength(messages);
    plain = ensureCapacity(CrcLayer.HEADER_LENGTH + length, plain);
    if (single) {
      System.arraycopy(messages.getFirst(), 0, plain, CrcLayer.HEADER_LENGTH, length);
    } else {
      CompoundLayer.encode(messages, plain, CrcLayer.HEADER_LENGTH);
    }
    return new Buf(plain, CrcLayer.HEADER_LENGTH, length);
  }

  /** Writes the message, encrypted if configured, after the label's space, and returns its end. */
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
