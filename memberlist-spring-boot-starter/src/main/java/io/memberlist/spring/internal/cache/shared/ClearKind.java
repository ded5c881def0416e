package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun.Runners;

/**
 * Why a cache is to be cleared, which decides whether a table is spared. These are the rows under
 * "Copies and tables" in {@code docs/reference/caches.md}. {@link SparedClears} makes up for what a
 * cache of copies was spared.
 */
enum ClearKind {
  /** This instance may have missed evictions. */
  GAP,
  /**
   * Another instance has cleared it in code that every instance may run. A table is about to be
   * filled again there, by puts that stay local.
   */
  COMMON_CODE,
  /** Another instance has cleared it in a request, or in work that it was given. */
  CHANGE;

  static ClearKind of(Runners runners) {
    return runners.mayBeAll() ? COMMON_CODE : CHANGE;
  }

  /** Returns whether a cache keeps its entries. */
  boolean spares(SharedCache cache) {
    return !cache.holdsCopies()
        && switch (this) {
          case GAP -> !cache.isRefilledAfterGap();
          case COMMON_CODE -> true;
          case CHANGE -> false;
        };
  }
}
