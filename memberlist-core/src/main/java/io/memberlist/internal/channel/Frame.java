package io.memberlist.internal.channel;

import static io.memberlist.internal.channel.Fields.readConstant;
import static io.memberlist.internal.channel.Fields.readName;
import static io.memberlist.internal.channel.Fields.readOffset;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;

/**
 * The content of the {@code Chan} field of a ping or an ack. Numbers are big-endian, and a name is
 * its length in two bytes followed by UTF-8.
 */
public sealed interface Frame {

  /** The largest byte offset in a message sequence. Adding a length to it cannot overflow. */
  long MAX_OFFSET = Long.MAX_VALUE / 2;

  /** Tells the receiver whether to expect more messages after those sent so far. */
  enum Activity {
    /** More may follow soon. */
    ACTIVE,
    /** The sender is idle: it has had nothing for this receiver and channel for a while. */
    RESTING,
    /** The sender is shutting down. */
    CLOSED
  }

  /** What the receiver did with a data frame. */
  enum Status {
    ACCEPTED,
    /** The receiver has no room, so the unacknowledged bytes must be sent again later. */
    BUSY,
    /**
     * The channel is not open on the receiver, which has skipped all bytes before offset {@link
     * Receipt#next}.
     */
    NOT_OPEN,
    /**
     * The receiver does not support channels: it answered with an ordinary ack. This status is sent
     * only by a member that forwarded the frame, to inform the original sender.
     */
    NO_CHANNELS
  }

  /**
   * A part of the message sequence (link) from one sender to one receiver on one channel. Without a
   * channel name, it only asks for the peer's session id, which changes at every start of a node.
   *
   * @param session the id of the sender's session
   * @param peerSession the receiver's session id as the sender knows it; a receiver with another id
   *     ignores the data
   * @param confirmed the byte offset up to which the receiver has acknowledged the sequence
   * @param first the offset of the oldest message that the sender still has
   * @param end the offset after the sender's newest message
   * @param offset where the payload begins
   */
  record Data(
      Activity activity,
      long session,
      long peerSession,
      long link,
      long confirmed,
      long first,
      long end,
      long offset,
      String sender,
      String channel,
      List<ByteBuffer> payload)
      implements Frame {

    private static final byte TYPE = 1;

    /** The size of a frame without the sender's name, the channel's name and the payload. */
    static final int HEADER_BYTES = 2 + 7 * Long.BYTES + 2 * Short.BYTES;

    /** Returns the number of bytes in the payload. */
    public int length() {
      int length = 0;
      for (var part : payload) {
        length += part.remaining();
      }
      return length;
    }

    @Override
    public byte[] encode() {
      var senderBytes = sender.getBytes(UTF_8);
      var channelBytes = channel.getBytes(UTF_8);
      var out =
          ByteBuffer.allocate(HEADER_BYTES + senderBytes.length + channelBytes.length + length());
      out.put(TYPE).put((byte) activity.ordinal());
      out.putLong(session).putLong(peerSession).putLong(link);
      out.putLong(confirmed).putLong(first).putLong(end).putLong(offset);
      out.putShort((short) senderBytes.length).put(senderBytes);
      out.putShort((short) channelBytes.length).put(channelBytes);
      payload.forEach(part -> out.put(part.duplicate()));
      return out.array();
    }

    private static Data read(ByteBuffer in) throws CharacterCodingException {
      var data =
          new Data(
              readConstant(in, Activity.values()),
              in.getLong(),
              in.getLong(),
              in.getLong(),
              readOffset(in),
              readOffset(in),
              readOffset(in),
              readOffset(in),
              readName(in),
              readName(in),
              List.of(in));
      if (Math.max(data.confirmed, data.first) > data.offset
          || data.offset + data.length() > data.end) {
        throw new IllegalArgumentException("the offsets are out of order");
      }
      return data;
    }
  }

  /**
   * The receiver's answer to a data frame.
   *
   * @param session the receiver's session id, which changes at every start
   * @param uptime the nanoseconds since that start
   * @param link the id of the link (message sequence) that the data frame belongs to, or 0 if the
   *     receiver ignored that frame
   * @param next the byte offset in that sequence up to which the receiver needs nothing more
   */
  record Receipt(Status status, long session, long uptime, long link, long next) implements Frame {

    private static final byte TYPE = 2;

    /** Stands for an ordinary ack, which is how a peer that does not support channels answers. */
    static final Receipt NO_CHANNELS = new Receipt(Status.NO_CHANNELS, 0, 0, 0, 0);

    @Override
    public byte[] encode() {
      var out = ByteBuffer.allocate(2 + 4 * Long.BYTES).put(TYPE).put((byte) status.ordinal());
      return out.putLong(session).putLong(uptime).putLong(link).putLong(next).array();
    }

    private static Receipt read(ByteBuffer in) {
      return new Receipt(
          readConstant(in, Status.values()),
          in.getLong(),
          readOffset(in),
          in.getLong(),
          readOffset(in));
    }
  }

  /** Asks a third member to pass a data frame to the target, and to return the target's answer. */
  record Forward(String target, Data data) implements Frame {

    private static final byte TYPE = 3;

    /** The size of a frame without the target's name and the data frame. */
    static final int HEADER_BYTES = 1 + Short.BYTES;

    @Override
    public byte[] encode() {
      var name = target.getBytes(UTF_8);
      var inner = data.encode();
      var out = ByteBuffer.allocate(HEADER_BYTES + name.length + inner.length).put(TYPE);
      return out.putShort((short) name.length).put(name).put(inner).array();
    }

    private static Forward read(ByteBuffer in) throws CharacterCodingException {
      var target = readName(in);
      if (in.get() != Data.TYPE) {
        throw new IllegalArgumentException("only data frames can be forwarded");
      }
      return new Forward(target, Data.read(in));
    }
  }

  byte[] encode();

  /**
   * Parses a frame. Its payload is one buffer that shares the given array instead of copying it.
   *
   * @throws IllegalArgumentException if the bytes are not a frame
   */
  static Frame decode(byte[] bytes) {
    var in = ByteBuffer.wrap(bytes);
    try {
      byte type = in.get();
      return switch (type) {
        case Data.TYPE -> Data.read(in);
        case Receipt.TYPE -> Receipt.read(in);
        case Forward.TYPE -> Forward.read(in);
        default -> throw new IllegalArgumentException("unknown frame type " + (type & 0xff));
      };
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the frame is truncated", e);
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("a name is not UTF-8", e);
    }
  }
}
