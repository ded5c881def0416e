package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun.Runners;
import java.util.function.BooleanSupplier;

/**
 * What a put through the {@code Cache} API means to the other instances. Only a change is sent. The
 * other kinds are the rows under "Which put is a change" in {@code docs/reference/caches.md}, in
 * their order. The last row, a key that cannot be sent, is left to {@link OutgoingEvictions}.
 */
enum PutKind {
  /** It stores what was missing here. */
  LOAD,
  /** Every instance makes it for itself. */
  COMMON_CODE,
  /** The others could not load the entry again. */
  TABLE_ROW,
  /** It may be a counter or a bucket, which instances must not reset for each other. */
  STATE,
  /** The others drop the key, unless they hold an equal value. */
  CHANGE;

  /**
   * Decides about a put.
   *
   * @param addsMissing whether it answers a miss, or is a {@code putIfAbsent}
   * @param here how this instance fills the cache
   * @param anywhere how any instance fills it
   * @param countsOrPutsBack whether it replaces a number, or stores the object that the entry holds
   */
  static PutKind of(
      boolean addsMissing,
      Runners runners,
      Filling here,
      Filling anywhere,
      BooleanSupplier countsOrPutsBack) {
    if (addsMissing) {
      return LOAD;
    }
    if (runners == Runners.ALL) {
      return COMMON_CODE;
    }
    boolean requestCorrectsCommonCode =
        runners == Runners.ONE && anywhere == Filling.BY_COMMON_CODE;
    if (!anywhere.reloads() && !requestCorrectsCommonCode) {
      return TABLE_ROW;
    }
    boolean filledByHandHere = anywhere != Filling.BY_LOADER && here != Filling.UNKNOWN;
    return filledByHandHere && countsOrPutsBack.getAsBoolean() ? STATE : CHANGE;
  }

  /** Returns whether it may turn out to be a change, if the cache is not yet known to reload. */
  boolean isProvisional() {
    return this == TABLE_ROW || this == STATE;
  }
}
