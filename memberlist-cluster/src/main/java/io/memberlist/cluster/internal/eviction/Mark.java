package io.memberlist.cluster.internal.eviction;

import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What an event says of the last eviction that its sender made before it. Numbers are big-endian.
 *
 * <pre> run (8) | number (8) | age (8) | flags (1) </pre>
 *
 * @param ageNanos how long before the event the eviction was sent, at least
 * @param ownOnly whether the sender's evictions go to no other application; the lowest flag
 */
record Mark(Id id, long ageNanos, boolean ownOnly) {

  private static final int BYTES = 3 * Long.BYTES + 1;

  byte[] encode() {
    var out = ByteBuffer.allocate(BYTES).putLong(id.run()).putLong(id.number()).putLong(ageNanos);
    return out.put((byte) (ownOnly ? 1 : 0)).array();
  }

  /** Returns null if the bytes are too few, and ignores what follows the fields that it knows. */
  static @Nullable Mark decode(byte[] bytes) {
    if (bytes.length < BYTES) {
      return null;
    }
    var in = ByteBuffer.wrap(bytes);
    return new Mark(new Id(in.getLong(), in.getLong()), in.getLong(), (in.get() & 1) != 0);
  }
}
