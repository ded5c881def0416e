package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/**
 * A link whose sender has stopped or failed, as its receiver reports it to other members.
 *
 * @param session identifies the start of the sender
 * @param lastMessageAt the uptime of the local node at the link's last message
 */
record EndedLink(long session, String sender, String channel, long lastMessageAt) {

  /** Writes the time as an age, since each node has its own clock. */
  byte[] encode(long now) {
    var names = new byte[][] {sender.getBytes(UTF_8), channel.getBytes(UTF_8)};
    var out =
        ByteBuffer.allocate(2 * (Long.BYTES + Short.BYTES) + names[0].length + names[1].length);
    out.putLong(session).putLong(now - lastMessageAt);
    for (var name : names) {
      out.putShort((short) name.length).put(name);
    }
    return out.array();
  }

  /**
   * Reads a report, and ignores what later versions may append.
   *
   * @throws IllegalArgumentException if the bytes are not one
   */
  static EndedLink decode(byte[] bytes, long now) {
    var in = ByteBuffer.wrap(bytes);
    try {
      long session = in.getLong();
      long age = Fields.readOffset(in);
      return new EndedLink(session, Fields.readName(in), Fields.readName(in), now - age);
    } catch (BufferUnderflowException | CharacterCodingException e) {
      throw new IllegalArgumentException("it is truncated, or a name is not UTF-8", e);
    }
  }
}
