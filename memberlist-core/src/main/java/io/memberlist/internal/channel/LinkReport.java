package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;

/**
 * A notice that a sender has sent messages on a channel. A third member passes it to a receiver,
 * which can then detect that it missed them even if nothing from the sender ever arrived.
 *
 * @param session the sender's session id, which changes at every start
 * @param lastMessageAt the time of the sender's last message, on this node's uptime clock
 * @param receiver the member that the messages are for, or {@link #ANYBODY} if that is not known
 */
public record LinkReport(
    long session, String sender, String channel, long lastMessageAt, String receiver) {

  /**
   * The value of {@code receiver} in a report that a sender has stopped or failed. The reporting
   * member received that sender's messages itself, and does not know who else they were for.
   */
  static final String ANYBODY = "";

  /** Identifies a report regardless of its timestamp. */
  record Key(long session, String channel, String receiver) {}

  /**
   * Returns true if this report says that the sender has stopped or failed, and false if it says
   * that the sender is still trying to reach the named receiver.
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
   * Parses a report. The receiver field is optional, and any bytes after it are ignored, so that
   * later versions can add fields.
   *
   * @throws IllegalArgumentException if the bytes are not a valid report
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
   * Extracts the reports from a captured frame, for the command-line decoder. Times are relative: a
   * message that was 2 s old has a {@code lastMessageAt} of -2 s. A payload may begin or end in the
   * middle of a report, so parsing stops at the first bytes that are not a whole report.
   */
  public static List<LinkReport> in(Frame.Data frame) {
    var reports = new ArrayList<LinkReport>();
    if (!LossReporter.owns(frame.channel())) {
      return reports;
    }
    var payload = frame.payload().getFirst().duplicate();
    while (payload.remaining() >= Messages.PREFIX_BYTES) {
      int length = payload.getInt();
      if (length < 0 || length > payload.remaining()) {
        break;
      }
      var bytes = new byte[length];
      payload.get(bytes);
      try {
        reports.add(decode(bytes, 0));
      } catch (IllegalArgumentException _) {
        break;
      }
    }
    return reports;
  }
}
