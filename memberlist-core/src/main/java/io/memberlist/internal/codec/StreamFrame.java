package io.memberlist.internal.codec;

import io.memberlist.Keyring;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * An encrypted message on a stream. The first five bytes and the label are authenticated with it.
 *
 * <pre> 0a | length, u32 | version | nonce | ciphertext | tag </pre>
 */
public final class StreamFrame {

  public static final int HEADER_LENGTH = 5;

  /** Longest ciphertext that anybody accepts. */
  public static final int MAX_CIPHERTEXT_LENGTH = 20 * 1024 * 1024;

  private StreamFrame() {}

  /** A whole frame. */
  static byte[] seal(Keyring.Snapshot keys, int version, byte[] nonce, Buf plain, byte[] label) {
    int length = CryptoLayer.sealedLength(version, plain.length());
    byte[] associated = associatedData(length, label);
    byte[] frame = Arrays.copyOf(associated, HEADER_LENGTH + length);
    new CryptoLayer().seal(keys, version, nonce, plain, associated, frame, HEADER_LENGTH);
    return frame;
  }

  /**
   * Reads a frame whose type byte has been read, and decrypts it.
   *
   * @param sizeListener is told the announced length, whatever it is
   * @return at least the type byte
   * @throws MalformedMessageException if the stream ends before; if the announced length is too
   *     large, and nothing further has been read then; if no key fits, or nothing is inside
   */
  static Buf open(Keyring.Snapshot keys, InputStream in, byte[] label, LongConsumer sizeListener)
      throws IOException {
    long length = Integer.toUnsignedLong(Buf.of(readFully(in, HEADER_LENGTH - 1)).u32(0));
    sizeListener.accept(length);
    if (length > MAX_CIPHERTEXT_LENGTH) {
      throw Refusal.FRAME_TOO_LARGE.with(
          "an encrypted message of "
              + length
              + " bytes is larger than limit "
              + MAX_CIPHERTEXT_LENGTH);
    }
    Buf sealed = Buf.of(readFully(in, (int) length));
    Buf plain =
        new CryptoLayer().open(keys, sealed, associatedData(sealed.length(), label)).plain();
    if (plain.isEmpty()) {
      throw Refusal.PLAINTEXT_EMPTY.with("the decrypted message is empty");
    }
    return plain;
  }

  /** Grows as data arrive; it is not sized by the number announced. */
  private static byte[] readFully(InputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw Refusal.END_OF_STREAM.with("the stream ended inside a message");
    }
    return bytes;
  }

  /** The first bytes of a frame, and the label. */
  public static byte[] associatedData(int length, byte[] label) {
    return ByteBuffer.allocate(HEADER_LENGTH + label.length)
        .put((byte) MessageType.ENCRYPT)
        .putInt(length)
        .put(label)
        .array();
  }
}
