package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Gap;
import java.util.List;
import java.util.Set;

/** The local caches to which {@link EvictionChannel} applies evictions. */
public interface LocalCaches {

  /**
   * Returns the names of the shared caches in the order for clearing them: caches from which others
   * may be filled come first. The methods that remove entries accept only these names.
   */
  Set<String> names();

  /** Returns whether an eviction that has arrived for a cache is to be applied. */
  default boolean accepts(String cache) {
    return names().contains(cache);
  }

  /**
   * Returns the caches that another member's {@link Eviction#reset} clears here.
   *
   * @param ofInstance whether that member runs the same application
   */
  default List<String> resetBy(List<KeyText> scope, boolean ofInstance) {
    return List.of();
  }

  /** Returns the caches of which another instance may not know that they reload here. */
  default List<Reloading> reloading() {
    return List.of();
  }

  /** Notes that a cache reloads on another instance. It need not exist here. */
  default void reloadsElsewhere(Reloading cache) {}

  /** Removes all entries of a cache. */
  void clear(String cache);

  /**
   * Clears a cache that may have missed evictions, unless nothing would load its entries again.
   *
   * @return false if the cache was spared
   */
  default boolean dropCopies(String cache, Gap.Cause cause, String reason) {
    clear(cache);
    return true;
  }

  /**
   * Removes an entry, if that is possible in constant time.
   *
   * @return false if the entry can only be removed by a {@link #search}
   */
  boolean evict(String cache, KeyText key);

  /** Removes an entry likewise, but may spare it if its value has the given digest. */
  default boolean evict(String cache, KeyText key, long spared) {
    return evict(cache, key);
  }

  /** Removes entries by scanning the cache, which takes longer the larger the cache is. */
  void search(String cache, List<KeyText> keys);
}
