package io.memberlist.spring.internal.events.legacy;

import io.memberlist.spring.cluster.RecordClusterEventCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a cluster event travels to and from versions without channels, inside an ordinary user
 * message:
 *
 * <pre> 9d 4d 4c 45 01 | msgpack map {id, origin, at, name, codec, body, common} </pre>
 *
 * @param id unique
 * @param origin name of the node that published it
 * @param at when, in milliseconds since 1970
 * @param name of the type
 * @param codec of the body
 * @param body content, as the settings of the origin have it
 * @param common the same as every application reads it; empty if that is the body, null if there is
 *     no such form. Older versions ignore it
 */
public record Envelope(
    String id,
    String origin,
    long at,
    String name,
    String codec,
    byte[] body,
    byte @Nullable [] common) {

  private static final byte[] MAGIC = {(byte) 0x9d, 0x4d, 0x4c, 0x45, 0x01};

  /** The first key of a copy's map, the string "copy", and the type of its value, 16-bit binary. */
  private static final byte[] COPY = {(byte) 0xa4, 'c', 'o', 'p', 'y', (byte) 0xc5};

  private static final int LONGEST_TEXT = 1024;
  private static final RecordClusterEventCodec RECORDS = new RecordClusterEventCodec();

  /** Whether a user message is one. */
  public static boolean isOne(byte[] message) {
    return message.length > MAGIC.length
        && Arrays.equals(message, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  public byte[] encode() {
    var fields = RECORDS.write(this);
    var message = Arrays.copyOf(MAGIC, MAGIC.length + fields.length);
    System.arraycopy(fields, 0, message, MAGIC.length, fields.length);
    return message;
  }

  /**
   * Encodes the copy of an event that also travels on the channel. An extra field, which older
   * versions skip, marks it as a copy and pads it to the given size.
   */
  public byte[] encodeCopy(int leastBytes) {
    var plain = encode();
    int size = plain.length + COPY.length + Short.BYTES;
    int padding = Math.max(0, leastBytes - size);
    int fields = MAGIC.length + 1;
    var copy = ByteBuffer.allocate(size + padding).put(MAGIC);
    copy.put((byte) (plain[MAGIC.length] + 1)).put(COPY).putShort((short) padding);
    copy.position(copy.position() + padding);
    return copy.put(plain, fields, plain.length - fields).array();
  }

  /** Returns whether an envelope is such a copy, which a member with channels already has. */
  public static boolean isCopy(byte[] message) {
    int start = MAGIC.length + 1;
    return message.length >= start + COPY.length
        && Arrays.equals(message, start, start + COPY.length, COPY, 0, COPY.length);
  }

  /**
   * Reads one. Unknown fields are skipped, so that later versions can add some.
   *
   * @throws RuntimeException if it is not one, whatever is wrong with it
   */
  public static Envelope decode(byte[] message) {
    var fields = Arrays.copyOfRange(message, MAGIC.length, message.length);
    var envelope = RECORDS.read(fields, Envelope.class);
    Objects.requireNonNull(envelope.body, "no body");
    for (var text : List.of(envelope.id, envelope.origin, envelope.name, envelope.codec)) {
      if (text.length() > LONGEST_TEXT) {
        throw new IllegalArgumentException(
            "a header field is too long: " + text.length() + " characters");
      }
    }
    return envelope;
  }
}
