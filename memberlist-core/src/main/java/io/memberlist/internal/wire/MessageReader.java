package io.memberlist.internal.wire;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the bodies of packet messages. Not thread-safe.
 *
 * <p>Gossip delivers each alive, suspect or dead message from a dozen members, so the reader caches
 * recent ones by their bytes, which halves the work of a busy cluster. A repeated message is the
 * same object, so callers must not modify its arrays.
 *
 * <p>The read methods throw {@link MalformedMessageException} for an invalid body, and ignore any
 * bytes after the msgpack object.
 */
public final class MessageReader {

  /** Longer messages are not cached, so that a sender cannot fill the heap through the cache. */
  static final int MAX_CACHED_LENGTH = 1024;

  /** A decoded message with the type and the body bytes that it was decoded from. */
  private record CacheEntry(int type, byte[] body, Message message) {}

  private final MsgpackReader in = new MsgpackReader();
  private final @Nullable CacheEntry[] cache;
  private final CRC32 hash = new CRC32();
  private int messagesSinceLastRumour;

  /** Creates a reader with a cache that suits one node. */
  public MessageReader() {
    this(256);
  }

  /**
   * Creates a reader that several nodes on one thread may share.
   *
   * @param cacheSize the number of cached messages, a power of two
   */
  public MessageReader(int cacheSize) {
    cache = new CacheEntry[cacheSize];
  }

  /** Returns whether the type is a packet message, as opposed to a wrapper or a stream message. */
  public static boolean isMessage(int type) {
    return type == MessageType.USER || BodySchema.of(type) != null;
  }

  /**
   * Decodes a message.
   *
   * @param type a type for which {@link #isMessage} is true
   * @param array contains the body, which is everything after the type byte
   */
  public Message read(int type, byte[] array, int offset, int length) {
    if (type == MessageType.USER) {
      return new User(Arrays.copyOfRange(array, offset, offset + length));
    }
    if (!isRumour(type) || length > MAX_CACHED_LENGTH) {
      if (++messagesSinceLastRumour == cache.length / 4) {
        Arrays.fill(cache, null); // Gossip is idle, so no cached message will recur.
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

  /** Decodes a body with any schema. The result is valid until the next call. */
  public FieldValues read(BodySchema body, byte[] array, int offset, int length) {
    try {
      return in.reset(array, offset, length).read(body);
    } catch (IOException e) {
      throw new IllegalStateException("an array cannot fail", e);
    }
  }
}
