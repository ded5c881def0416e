package io.memberlist.internal.wire;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Bodies of packet messages to records. What it returns owns its arrays, which nobody may change: a
 * rumour that comes again is the same record. Each rumour comes from a dozen members, so to
 * remember the last ones halves the work of a cluster that gossips. Not thread-safe.
 *
 * <p>Every method throws {@link MalformedMessageException} for what is no body of that type; bytes
 * behind the object are ignored.
 */
public final class MessageReader {

  /** Longer rumours are not remembered, so that nobody can fill the memory with them. */
  static final int LONGEST = 1024;

  /**
   * What was read.
   *
   * @param type of the message
   * @param body bytes behind the type byte
   * @param message that they say
   */
  private record Reading(int type, byte[] body, Message message) {}

  private final MsgpackReader in = new MsgpackReader();
  private final @Nullable Reading[] recent;
  private final CRC32 hash = new CRC32();
  private int sinceLastRumour;

  /** For one node. */
  public MessageReader() {
    this(256);
  }

  /**
   * A reader that several nodes on one thread may share.
   *
   * @param rumours how many it remembers, a power of two
   */
  public MessageReader(int rumours) {
    recent = new Reading[rumours];
  }

  /** Whether {@link #read} knows the type: those that travel in packets and are no layer. */
  public static boolean isMessage(int type) {
    return type == MessageType.USER || Body.of(type) != null;
  }

  /**
   * Reads a message.
   *
   * @param type for which {@link #isMessage} holds
   * @param array holds the body, the bytes behind the type byte
   */
  public Message read(int type, byte[] array, int offset, int length) {
    if (type == MessageType.USER) {
      return new User(Arrays.copyOfRange(array, offset, offset + length));
    }
    if (!isRumour(type) || length > LONGEST) {
      if (++sinceLastRumour == recent.length / 4) {
        Arrays.fill(recent, null); // gossip has ended, so none of them will come again
      }
      return readAnew(type, array, offset, length);
    }
    sinceLastRumour = 0;
    hash.reset();
    hash.update(array, offset, length);
    int place = (int) hash.getValue() & recent.length - 1;
    var known = recent[place];
    if (known == null
        || known.type != type
        || !Arrays.equals(known.body, 0, known.body.length, array, offset, offset + length)) {
      var message = readAnew(type, array, offset, length);
      known = new Reading(type, Arrays.copyOfRange(array, offset, offset + length), message);
      recent[place] = known;
    }
    return known.message;
  }

  private static boolean isRumour(int type) {
    return type == MessageType.ALIVE || type == MessageType.SUSPECT || type == MessageType.DEAD;
  }

  private Message readAnew(int type, byte[] array, int offset, int length) {
    var values = read(requireNonNull(Body.of(type)), array, offset, length);
    return switch (type) {
      case MessageType.PING -> new Ping(values);
      case MessageType.INDIRECT_PING -> new IndirectPing(values);
      case MessageType.ACK -> new Ack(values);
      case MessageType.NACK -> new Nack(values);
      case MessageType.SUSPECT -> new Suspect(values);
      case MessageType.ALIVE -> new Alive(values);
      case MessageType.DEAD -> new Dead(values);
      default -> throw new IllegalArgumentException("no packet message has type " + type);
    };
  }

  /** Reads a body of any kind; what it returns is valid until the next call. */
  public RecordValues read(Body body, byte[] array, int offset, int length) {
    try {
      return in.reset(array, offset, length).read(body);
    } catch (IOException e) {
      throw new IllegalStateException("an array cannot fail", e);
    }
  }
}
