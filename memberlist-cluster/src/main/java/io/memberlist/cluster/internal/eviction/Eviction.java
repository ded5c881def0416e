package io.memberlist.cluster.internal.eviction;

import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a member to remove one entry of a cache, or all.
 *
 * @param key null for the whole cache
 * @param overflow whether this clear stands for more keys than the sender could keep. The
 *     application has not asked for it, so the receiver announces it like any lost eviction
 * @param put gives the digest of the value that a put has stored, which a member may keep; null for
 *     any other eviction. It is asked when the eviction is sent, because an object may change until
 *     its transaction commits
 */
public record Eviction(
    String cache, @Nullable KeyText key, boolean overflow, @Nullable LongSupplier put) {

  /** Stands for the digest of a value that cannot be compared. No value has it. */
  public static final long NO_DIGEST = 0;

  private static final String RESET = "reset";

  private record Known(@Override long getAsLong) implements LongSupplier {}

  public Eviction(String cache, @Nullable KeyText key) {
    this(cache, key, false, null);
  }

  static Eviction overflowOf(String cache) {
    return new Eviction(cache, null, true, null);
  }

  /** Returns the digest of the value that a member may keep, or {@link #NO_DIGEST}. */
  public long digest() {
    return put == null ? NO_DIGEST : put.getAsLong();
  }

  /** Returns this eviction with a digest that no longer changes. */
  public Eviction sparing(long digest) {
    return new Eviction(cache, key, overflow, digest == NO_DIGEST ? null : new Known(digest));
  }

  /**
   * Returns a clear without a name, for the caches that only other instances have created. Each of
   * them asks {@link LocalCaches#resetBy} which those are.
   */
  public static Eviction reset(List<KeyText> scope) {
    return new Eviction("", KeyText.of(RESET, scope));
  }

  /** Returns the scope of a {@link #reset}, or null if this is none. */
  @Nullable KeyText resetScope() {
    return cache.isEmpty() && key != null && key.kind().equals(RESET) ? key : null;
  }
}
