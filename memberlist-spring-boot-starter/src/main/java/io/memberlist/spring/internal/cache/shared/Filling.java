package io.memberlist.spring.internal.cache.shared;

/** How a cache is known to get its missing entries. Each says more than those before it. */
enum Filling {
  UNKNOWN,
  /** The startup, a listener or a scheduled method has missed a key and put it, as for a table. */
  BY_COMMON_CODE,
  /** A request has missed a key and put it. */
  BY_REQUESTS,
  /** It has a loader, and {@code @Cacheable} counts as one. */
  BY_LOADER;

  boolean reloads() {
    return this == BY_REQUESTS || this == BY_LOADER;
  }

  Filling and(Filling other) {
    return compareTo(other) < 0 ? other : this;
  }
}
