package io.memberlist.cluster.internal.eviction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A message on the channels of {@link EvictionChannel}. Numbers and strings are encoded as by
 * {@link java.io.DataOutput}, and readers ignore trailing bytes. Each line below shows the type
 * byte, the fields and the meaning; {@code run} and {@code number} form the eviction's {@link Id}.
 *
 * <pre>
 * 1 run number cache             clear the cache
 * 2 run number cache kind text   evict the key with type tag "kind" and value "text"
 * 2 ... digest                   the same for a put: keep an entry whose value has that digest
 * 2 0 0 "" way cache             the sender loads the missing entries of "cache"; see {@link Reloads}
 * 3 run number cache sender age  the member "sender" is gone, and made this, its last known
 *                                eviction from the cache, "age" nanoseconds ago
 * 4 run number ""                an echo: a member that awaits this eviction sends it to the
 *                                evicting member, which sends it back behind its evictions, to
 *                                show that none up to this one is still in flight
 * 5 run number cache             clear the cache, in place of too many keys
 * 6 to 127, run number cache     reserved for ways to evict; read as a clear of the cache
 * 128 to 255                     reserved for messages that evict nothing; ignored
 * </pre>
 */
sealed interface CacheMessage {

  byte CLEAR = 1;
  byte EVICT = 2;
  byte LAST_HEARD = 3;
  byte ECHO = 4;
  byte OVERFLOW = 5;

  /**
   * Identifies an eviction among those of its sender.
   *
   * @param run a random ID for a sequence of evictions; a node begins a new sequence when it
   *     restarts
   * @param number the position of the eviction in that sequence, counted from 1
   */
  record Id(long run, long number) {}

  /** An eviction by the sender of the message. */
  record Evict(Id id, Eviction eviction) implements CacheMessage {
    @Override
    public String cache() {
      return eviction.cache();
    }
  }

  /**
   * Reports the last known eviction from a cache by the member {@code gone}, which has stopped or
   * failed. The receiver uses it to find out whether it has missed that eviction.
   *
   * @param ageNanos how long before this report the eviction happened, as far as the reporter knows
   */
  record LastHeard(Id id, String cache, String gone, long ageNanos) implements CacheMessage {}

  /**
   * A ping from a member that is waiting for eviction {@code id} to the member that made it. The
   * ping is sent back on the eviction channel, which keeps messages in order, so its return shows
   * that no eviction up to {@code id} is still in flight.
   */
  record Echo(Id id) implements CacheMessage {
    @Override
    public String cache() {
      return "";
    }
  }

  /**
   * Says that its sender loads the missing entries of a cache again, so that a put must reach it.
   * It has the form of an eviction from no cache.
   */
  record Reloads(Reloading reloading) implements CacheMessage {
    static final String BY_HAND = "reloads";
    static final String BY_LOADER = "loads";

    @Override
    public Id id() {
      return new Id(0, 0);
    }

    @Override
    public String cache() {
      return "";
    }
  }

  Id id();

  String cache();

  default byte[] encode() {
    var bytes = new Unlocked.Output();
    var out = new DataOutputStream(bytes);
    try {
      out.writeByte(
          switch (this) {
            case Evict(_, var eviction) when eviction.key() == null ->
                eviction.overflow() ? OVERFLOW : CLEAR;
            case Evict _, Reloads _ -> EVICT;
            case LastHeard _ -> LAST_HEARD;
            case Echo _ -> ECHO;
          });
      out.writeLong(id().run);
      out.writeLong(id().number);
      out.writeUTF(cache());
      switch (this) {
        case Evict(_, Eviction(_, KeyText key, _, var put)) when key != null -> {
          out.writeUTF(key.kind());
          out.writeUTF(key.text());
          if (put != null) {
            out.writeLong(put.getAsLong());
          }
        }
        case Reloads(var reloading) -> {
          out.writeUTF(reloading.byLoader() ? Reloads.BY_LOADER : Reloads.BY_HAND);
          out.writeUTF(reloading.cache());
        }
        case LastHeard last -> {
          out.writeUTF(last.gone);
          out.writeLong(last.ageNanos);
        }
        case Evict _, Echo _ -> {}
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Returns whether a later version has sent this, and it is safe to pass over. */
  static boolean isIgnored(byte[] message) {
    return message.length > 0 && message[0] < 0;
  }

  /**
   * Decodes a message. An unknown type from a later version is read as a clear of the whole cache,
   * which is safe whatever that type was meant to evict.
   */
  static CacheMessage decode(byte[] message) throws IOException {
    var in = new DataInputStream(new Unlocked.Input(message));
    byte type = in.readByte();
    var id = new Id(in.readLong(), in.readLong());
    var cache = in.readUTF();
    return switch (type) {
      case LAST_HEARD -> new LastHeard(id, cache, in.readUTF(), in.readLong());
      case ECHO -> new Echo(id);
      case EVICT -> {
        var key = new KeyText(in.readUTF(), in.readUTF());
        boolean byLoader = key.kind().equals(Reloads.BY_LOADER);
        if (cache.isEmpty() && (byLoader || key.kind().equals(Reloads.BY_HAND))) {
          yield new Reloads(new Reloading(key.text(), byLoader));
        }
        long digest = in.available() < Long.BYTES ? Eviction.NO_DIGEST : in.readLong();
        yield new Evict(id, new Eviction(cache, key).sparing(digest));
      }
      case OVERFLOW -> new Evict(id, Eviction.overflowOf(cache));
      default -> new Evict(id, new Eviction(cache, null));
    };
  }
}
