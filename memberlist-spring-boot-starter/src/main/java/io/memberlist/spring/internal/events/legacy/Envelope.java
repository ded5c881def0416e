package io.memberlist.spring.internal.events.legacy;

import io.memberlist.spring.cluster.RecordClusterEventCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of cluster events for older versions without channels, inside an ordinary user
 * message:
 *
 * <pre> 9d 4d 4c 45 01 | msgpack map {id, origin, at, name, codec, body, common} </pre>
 *
 * @param id the event's unique ID
 * @param origin name of the node that published it
 * @param at when it was published, in milliseconds since 1970
 * @param name the name of the event type
 * @param codec the name of the codec that wrote the body
 * @param body the event, serialized with the publishing application's settings
 * @param common the event as standard JSON that every application can read; empty if it equals the
 *     body, null if there is no such form. Older versions ignore it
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

  /**
   * The MessagePack bytes that begin the extra field of {@link #encodeCopy}: the key "copy" and the
   * type bin 16.
   */
  private static final byte[] COPY = {(byte) 0xa4, 'c', 'o', 'p', 'y', (byte) 0xc5};

  private static final int LONGEST_TEXT = 1024;
  private static final RecordClusterEventCodec RECORDS = new RecordClusterEventCodec();

  /** Returns whether a user message begins with an envelope's magic bytes. */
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
   * Encodes a copy of an event that is also sent on the channel. An extra field, which older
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

  /**
   * Returns whether {@link #encodeCopy} wrote the message. Members with channels ignore such a
   * copy, because they get the event on the channel.
   */
  public static boolean isCopy(byte[] message) {
    int start = MAGIC.length + 1;
    return message.length >= start + COPY.length
        && Arrays.equals(message, start, start + COPY.length, COPY, 0, COPY.length);
  }

  /**
   * Decodes an envelope. Unknown fields are skipped, so that later versions can add some.
   *
   * @throws RuntimeException if the message is malformed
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
