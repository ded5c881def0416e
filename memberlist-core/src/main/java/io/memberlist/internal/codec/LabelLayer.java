package io.memberlist.internal.codec;

import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Label header, outermost layer of packets and of the dialling side of streams.
 *
 * <pre> f4 | n | n bytes of label | rest          n = 1..255 </pre>
 */
public final class LabelLayer {

  static final int MAX_LENGTH = 255;

  private static final int HEADER_LENGTH = 2;
  private static final byte[] NONE = {};

  /**
   * A packet or stream behind its header.
   *
   * @param label null if there was no header
   * @param rest everything that is still to be read
   */
  record Labelled<T>(byte @Nullable [] label, T rest) {}

  private LabelLayer() {}

  /**
   * The header for a label; empty for the empty label.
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

  /** The label as it travels and as it is authenticated. */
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

  /** Bytes that a label adds to a packet. */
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
   * Removes the header of a stream, if there is one. Reads one byte more than needed only if it can
   * be put back.
   *
   * @throws MalformedMessageException if the header is truncated or empty, or nothing comes at all:
   *     a check whether the port is open does not lack a label
   */
  static Labelled<InputStream> decode(InputStream stream) throws IOException {
    var in = new PushbackInputStream(stream, 1);
    int type = in.read();
    if (type < 0) {
      throw Refusal.END_OF_STREAM.with("the stream ended before a message");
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
   * Whether a packet or a stream is for this cluster.
   *
   * @param found label of the header, null if there was none
   * @param expected configured label, may be empty
   * @throws MalformedMessageException if the input belongs to another cluster
   */
  public static void check(byte @Nullable [] found, byte[] expected, boolean skipCheck) {
    if (skipCheck && found != null) {
      throw Refusal.DOUBLE_LABEL.at(
          0, "a label header, although inbound labels are already removed");
    }
    if (!skipCheck && !Arrays.equals(found == null ? NONE : found, expected)) {
      throw Refusal.LABEL_MISMATCH.at(
          0,
          found == null ? "no label, but one is required" : "the label does not match this node's");
    }
  }

  private static MalformedMessageException truncated(String carrier) {
    return Refusal.LABEL_HEADER_MALFORMED.at(
        0, "the label header of the " + carrier + " is truncated");
  }

  private static MalformedMessageException empty(String carrier) {
    return Refusal.LABEL_HEADER_MALFORMED.at(1, "the label header of the " + carrier + " is empty");
  }
}
