package io.memberlist.cluster.internal.eviction;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * What travels on the channels of {@link EvictionChannel}. Numbers and strings are as {@link
 * java.io.DataOutput} writes them, and readers ignore what follows the fields that they know.
 *
 * <pre>
 * 1 run number cache             clear the cache
 * 2 run number cache kind text   evict a key
 * 3 run number cache sender age  that sender is gone, and this was its last eviction
 * 4 run number ""                an echo: no eviction up to this one follows
 * </pre>
 */
sealed interface CacheMessage {

  byte CLEAR = 1;
  byte EVICT = 2;
  byte LAST_HEARD = 3;
  byte ECHO = 4;

  /**
   * Identifies an eviction among those of its sender.
   *
   * @param run is random, and differs between the starts of nodes of the same name
   * @param number grows with each eviction of the run
   */
  record Id(long run, long number) {}

  /** An eviction by the sender of the message. */
  record Evict(Id id, Eviction eviction) implements CacheMessage {
    @Override
    public String cache() {
      return eviction.cache();
    }
  }

  /** The last eviction from a cache that the sender of the message has of a member that is gone. */
  record LastHeard(Id id, String cache, String gone, long ageNanos) implements CacheMessage {}

  /**
   * A question on the channel of reports, which its receiver returns behind its evictions. Earlier
   * releases never get one, because their events have no {@link Mark} and they ask nothing.
   */
  record Echo(Id id) implements CacheMessage {
    @Override
    public String cache() {
      return "";
    }
  }

  Id id();

  String cache();

  default byte[] encode() {
    var bytes = new ByteArrayOutputStream(64);
    var key = this instanceof Evict evict ? evict.eviction.key() : null;
    try (var out = new DataOutputStream(bytes)) {
      if (this instanceof Evict) {
        out.writeByte(key == null ? CLEAR : EVICT);
      } else {
        out.writeByte(this instanceof Echo ? ECHO : LAST_HEARD);
      }
      out.writeLong(id().run);
      out.writeLong(id().number);
      out.writeUTF(cache());
      if (this instanceof LastHeard last) {
        out.writeUTF(last.gone);
        out.writeLong(last.ageNanos);
      } else if (key != null) {
        out.writeUTF(key.kind());
        out.writeUTF(key.text());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads a type that a later version has added as a clear, which covers whatever it means. */
  static CacheMessage decode(byte[] message) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(message));
    byte type = in.readByte();
    var id = new Id(in.readLong(), in.readLong());
    var cache = in.readUTF();
    return switch (type) {
      case LAST_HEARD -> new LastHeard(id, cache, in.readUTF(), in.readLong());
      case ECHO -> new Echo(id);
      case EVICT -> new Evict(id, new Eviction(cache, new KeyText(in.readUTF(), in.readUTF())));
      default -> new Evict(id, new Eviction(cache, null));
    };
  }
}
