package io.memberlist.internal.codec;

import io.memberlist.Keyring;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * An encrypted stream message. Its five header bytes and the label are authenticated with it.
 *
 * <pre> 0a | length, u32 | version | nonce | ciphertext | tag </pre>
 */
public final class StreamFrame {

  public static final int HEADER_LENGTH = 5;

  /** The longest ciphertext that any implementation accepts. */
  public static final int MAX_CIPHERTEXT_LENGTH = 20 * 1024 * 1024;

  private StreamFrame() {}

  /** Encrypts a message and returns the whole frame. */
  static byte[] seal(Keyring.Snapshot keys, int version, byte[] nonce, Buf plain, byte[] label) {
    int length = CryptoLayer.sealedLength(version, plain.length());
    byte[] associated = associatedData(length, label);
    byte[] frame = Arrays.copyOf(associated, HEADER_LENGTH + length);
    new CryptoLayer().seal(keys, version, nonce, plain, associated, frame, HEADER_LENGTH);
    return frame;
  }

  /**
   * Reads and decrypts a frame whose type byte has been consumed.
   *
   * @param sizeListener receives the announced length, even if it is over the limit
   * @return the plaintext, which has at least a type byte
   * @throws MalformedMessageException if the stream ends early, no key fits, the plaintext is
   *     empty, or the announced length is too large, in which case nothing more is read
   */
  static CryptoLayer.Decrypted open(
      Keyring.Snapshot keys, InputStream in, byte[] label, LongConsumer sizeListener)
      throws IOException {
    long length = Integer.toUnsignedLong(Buf.of(readFully(in, HEADER_LENGTH - 1)).u32(0));
    sizeListener.accept(length);
    if (length > MAX_CIPHERTEXT_LENGTH) {
      throw CodecRefusal.FRAME_TOO_LARGE.with(
          "an encrypted message of "
              + length
              + " bytes is larger than limit "
              + MAX_CIPHERTEXT_LENGTH);
    }
    Buf sealed = Buf.of(readFully(in, (int) length));
    var opened = new CryptoLayer().open(keys, sealed, associatedData(sealed.length(), label));
    if (opened.plain().isEmpty()) {
      throw CodecRefusal.PLAINTEXT_EMPTY.with("the decrypted message is empty");
    }
    return opened;
  }

  /** Reads into a buffer that grows as data arrives, so a false length allocates nothing. */
  private static byte[] readFully(InputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw CodecRefusal.END_OF_STREAM.with("the stream ended inside a message");
    }
    return bytes;
  }

  /** Returns the bytes that are authenticated with a frame: its header, then the label. */
  public static byte[] associatedData(int length, byte[] label) {
    return ByteBuffer.allocate(HEADER_LENGTH + label.length)
        .put((byte) MessageType.ENCRYPT)
        .putInt(length)
        .put(label)
        .array();
  }
}
