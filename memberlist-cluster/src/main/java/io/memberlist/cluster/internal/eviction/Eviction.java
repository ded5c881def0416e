package io.memberlist.cluster.internal.eviction;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells a member to remove one entry of a cache, or all.
 *
 * @param key null for the whole cache
 * @param overflow whether this clear stands for more keys than the sender could keep. The
 *     application has not asked for it, so the receiver announces it like any lost eviction
 */
public record Eviction(String cache, @Nullable KeyText key, boolean overflow) {

  private static final String RESET = "reset";

  public Eviction(String cache, @Nullable KeyText key) {
    this(cache, key, false);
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
