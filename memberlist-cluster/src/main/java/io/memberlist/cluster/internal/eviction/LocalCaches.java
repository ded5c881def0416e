package io.memberlist.cluster.internal.eviction;

import java.util.List;
import java.util.Set;

/** The caches of this instance, as {@link EvictionChannel} changes them. */
public interface LocalCaches {

  /**
   * Returns the names of the caches that are shared, beginning with those that others may be filled
   * from. The other methods accept only these.
   */
  Set<String> names();

  /** Returns whether an eviction that has arrived for a cache is to be applied. */
  default boolean accepts(String cache) {
    return names().contains(cache);
  }

  /** Removes all entries of a cache. */
  void clear(String cache);

  /**
   * Removes an entry in constant time.
   *
   * @return false if that takes a {@link #search}
   */
  boolean evict(String cache, KeyText key);

  /** Removes entries, in a time that grows with the size of the cache. */
  void search(String cache, List<KeyText> keys);
}
