package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;

/**
 * A notice that a sender has sent messages on a channel. It reaches a member through a third
 * member, so that the loss can be detected even if no frame of the sender ever arrived.
 *
 * @param session the id of the sender's session
 * @param lastMessageAt the uptime of the local node at the last message
 * @param receiver the member that the messages are for, or {@link #ANYBODY}
 */
public record LinkReport(
    long session, String sender, String channel, long lastMessageAt, String receiver) {

  /**
   * The receiver in the report of an ended link. The reporting member received the messages itself,
   * and does not know who else they were for.
   */
  static final String ANYBODY = "";

  /** Identifies a report regardless of its timestamp. */
  record Key(long session, String channel, String receiver) {}

  /**
   * Returns true if this reports a link that has ended, and false if it announces a link that is
   * still trying to reach the named receiver.
   */
  public boolean hasEnded() {
    return receiver.equals(ANYBODY);
  }

  Key key() {
    return new Key(session, channel, receiver);
  }

  /** Encodes the report. The time is written as an age, since each node has its own clock. */
  byte[] encode(long now) {
    var names = new byte[][] {bytes(sender), bytes(channel), bytes(receiver)};
    int length = 2 * Long.BYTES + 3 * Short.BYTES;
    var out = ByteBuffer.allocate(length + names[0].length + names[1].length + names[2].length);
    out.putLong(session).putLong(now - lastMessageAt);
    for (var name : names) {
      out.putShort((short) name.length).put(name);
    }
    return out.array();
  }

  private static byte[] bytes(String name) {
    return name.getBytes(UTF_8);
  }

  /**
   * Reads a report, whose receiver may be left out, and ignores what later versions may append.
   *
   * @throws IllegalArgumentException if the bytes are not one
   */
  static LinkReport decode(byte[] bytes, long now) {
    var in = ByteBuffer.wrap(bytes);
    try {
      long session = in.getLong();
      long age = Fields.readOffset(in);
      var sender = Fields.readName(in);
      var channel = Fields.readName(in);
      var receiver = in.hasRemaining() ? Fields.readName(in) : ANYBODY;
      return new LinkReport(session, sender, channel, now - age, receiver);
    } catch (BufferUnderflowException | CharacterCodingException e) {
      throw new IllegalArgumentException("it is truncated, or a name is not UTF-8", e);
    }
  }

  /**
   * Returns the reports at the start of a frame's payload, with {@code lastMessageAt} set to minus
   * their age. A frame does not say where a message begins, so this stops at the first bytes that
   * are not a whole report.
   */
  public static List<LinkReport> in(Frame.Data frame) {
    var reports = new ArrayList<LinkReport>();
    if (!LossReporter.owns(frame.channel())) {
      return reports;
    }
    var payload = frame.payload().get(0).duplicate();
    while (payload.remaining() >= Messages.PREFIX_BYTES) {
      int length = payload.getInt();
      if (length < 0 || length > payload.remaining()) {
        break;
      }
      var bytes = new byte[length];
      payload.get(bytes);
      try {
        reports.add(decode(bytes, 0));
      } catch (IllegalArgumentException e) {
        break;
      }
    }
    return reports;
  }
}
