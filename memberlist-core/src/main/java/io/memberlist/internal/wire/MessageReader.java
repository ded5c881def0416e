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
  static final int MAX_CACHED_LENGTH = 1024;

  /**
   * What was read.
   *
   * @param type of the message
   * @param body bytes behind the type byte
   * @param message that they say
   */
  private record CacheEntry(int type, byte[] body, Message message) {}

  private final MsgpackReader in = new MsgpackReader();
  private final @Nullable CacheEntry[] cache;
  private final CRC32 hash = new CRC32();
  private int messagesSinceLastRumour;

  /** For one node. */
  public MessageReader() {
    this(256);
  }

  /**
   * A reader that several nodes on one thread may share.
   *
   * @param cacheSize how many it remembers, a power of two
   */
  public MessageReader(int cacheSize) {
    cache = new CacheEntry[cacheSize];
  }

  /** Whether {@link #read} knows the type: those that travel in packets and are no layer. */
  public static boolean isMessage(int type) {
    return type == MessageType.USER || BodySchema.of(type) != null;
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
    if (!isRumour(type) || length > MAX_CACHED_LENGTH) {
      if (++messagesSinceLastRumour == cache.length / 4) {
        Arrays.fill(cache, null); // gossip has ended, so none of them will come again
      }
      return parse(type, array, offset, length);
    }
    messagesSinceLastRumour = 0;
    hash.reset();
    hash.update(array, offset, length);
    int slot = (int) hash.getValue() & cache.length - 1;
    var entry = cache[slot];
    if (entry == null
        || entry.type != type
        || !Arrays.equals(entry.body, 0, entry.body.length, array, offset, offset + length)) {
      var message = parse(type, array, offset, length);
      entry = new CacheEntry(type, Arrays.copyOfRange(array, offset, offset + length), message);
      cache[slot] = entry;
    }
    return entry.message;
  }

  private static boolean isRumour(int type) {
    return type == MessageType.ALIVE || type == MessageType.SUSPECT || type == MessageType.DEAD;
  }

  private Message parse(int type, byte[] array, int offset, int length) {
    var values = read(requireNonNull(BodySchema.of(type)), array, offset, length);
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
  public FieldValues read(BodySchema body, byte[] array, int offset, int length) {
    try {
      return in.reset(array, offset, length).read(body);
    } catch (IOException e) {
      throw new IllegalStateException("an array cannot fail", e);
    }
  }
}
