package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The label header, which is the outermost layer of a packet and of the dialler's side of a stream.
 *
 * <pre> f4 | n | n bytes of label | rest          n = 1..255 </pre>
 */
public final class LabelLayer {

  static final int MAX_LENGTH = 255;

  private static final int HEADER_LENGTH = 2;
  private static final byte[] NONE = {};

  /**
   * A packet or stream with its label header removed.
   *
   * @param label the label, or null if there was no header
   * @param rest the input that follows the header
   */
  record Labelled<T>(byte @Nullable [] label, T rest) {}

  private LabelLayer() {}

  /**
   * Encodes the header of a label. The empty label has no header.
   *
   * @throws IllegalArgumentException if the label has more than 255 bytes
   */
  static byte[] header(String label) {
    byte[] bytes = bytes(label);
    return bytes.length == 0
        ? NONE
        : ByteBuffer.allocate(HEADER_LENGTH + bytes.length)
            .put((byte) MessageType.LABEL)
            .put((byte) bytes.length)
            .put(bytes)
            .array();
  }

  /** Returns the label's bytes, as they are sent and as encryption authenticates them. */
  public static byte[] bytes(String label) {
    if (label.isEmpty()) {
      return NONE;
    }
    byte[] bytes = label.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "label \"%s\" is too long: %s bytes, the limit is 255".formatted(label, bytes.length));
    }
    return bytes;
  }

  /** Returns the number of bytes that a label adds to a packet. */
  static int overhead(String label) {
    return label.isEmpty() ? 0 : HEADER_LENGTH + bytes(label).length;
  }

  /**
   * Removes the header of a packet, if there is one.
   *
   * @throws MalformedMessageException if the header is truncated or empty
   */
  static Labelled<Buf> decode(Buf packet) {
    if (packet.isEmpty() || packet.u8(0) != MessageType.LABEL) {
      return new Labelled<>(null, packet);
    }
    int size = packet.length() < HEADER_LENGTH ? MAX_LENGTH : packet.u8(1);
    if (size == 0) {
      throw empty("packet");
    }
    if (packet.length() < HEADER_LENGTH + size) {
      throw truncated("packet");
    }
    return new Labelled<>(
        packet.slice(HEADER_LENGTH, size).toArray(), packet.skip(HEADER_LENGTH + size));
  }

  /**
   * Removes the header of a stream, if there is one, without consuming any byte after it.
   *
   * @throws MalformedMessageException if the header is truncated or empty. A stream without any
   *     byte is reported as ended, so that a port check does not look like a missing label.
   */
  static Labelled<InputStream> decode(InputStream stream) throws IOException {
    var in = new PushbackInputStream(stream, 1);
    int type = in.read();
    if (type < 0) {
      throw CodecRefusal.END_OF_STREAM.with("the stream ended before a message");
    }
    if (type != MessageType.LABEL) {
      in.unread(type);
      return new Labelled<>(null, in);
    }
    int size = in.read();
    if (size == 0) {
      throw empty("stream");
    }
    byte[] label = in.readNBytes(Math.max(0, size));
    if (label.length < size || size < 0) {
      throw truncated("stream");
    }
    return new Labelled<>(label, in);
  }

  /**
   * Checks that a packet or stream is meant for this cluster.
   *
   * @param found the label in the header, or null if there was none
   * @param expected the configured label, which may be empty
   * @throws MalformedMessageException if the input belongs to another cluster
   */
  public static void check(byte @Nullable [] found, byte[] expected, boolean skipCheck) {
    if (skipCheck && found != null) {
      throw CodecRefusal.DOUBLE_LABEL.at(
          0, "a label header, although inbound labels are already removed");
    }
    if (!skipCheck && !Arrays.equals(found == null ? NONE : found, expected)) {
      throw CodecRefusal.LABEL_MISMATCH.at(
          0,
          found == null ? "no label, but one is required" : "the label does not match this node's");
    }
  }

  private static MalformedMessageException truncated(String carrier) {
    return CodecRefusal.LABEL_HEADER_MALFORMED.at(
        0, "the label header of the " + carrier + " is truncated");
  }

  private static MalformedMessageException empty(String carrier) {
    return CodecRefusal.LABEL_HEADER_MALFORMED.at(
        1, "the label header of the " + carrier + " is empty");
  }
}
