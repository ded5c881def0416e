package io.memberlist.cluster.internal.eviction;

import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A reference, attached to an event, to the last eviction that its sender made before the event.
 * The receiver holds the event back until that eviction is applied. The encoding is big-endian,
 * with these sizes in bytes:
 *
 * <pre> run (8) | number (8) | age (8) | flags (1) </pre>
 *
 * @param id identifies the eviction by the random ID of its sender's sequence of evictions ({@code
 *     run}) and its position in that sequence ({@code number})
 * @param ageNanos a lower bound on the time between sending the eviction and sending the event
 * @param ownOnly whether the sender's evictions go to no other application; bit 0 of the flags
 */
record Mark(Id id, long ageNanos, boolean ownOnly) {

  private static final int BYTES = 3 * Long.BYTES + 1;

  byte[] encode() {
    var out = ByteBuffer.allocate(BYTES).putLong(id.run()).putLong(id.number()).putLong(ageNanos);
    return out.put((byte) (ownOnly ? 1 : 0)).array();
  }

  /**
   * Decodes the bytes written by {@link #encode}, ignoring trailing bytes. Returns null if the
   * input is too short.
   */
  static @Nullable Mark decode(byte[] bytes) {
    if (bytes.length < BYTES) {
      return null;
    }
    var in = ByteBuffer.wrap(bytes);
    return new Mark(new Id(in.getLong(), in.getLong()), in.getLong(), (in.get() & 1) != 0);
  }
}
