package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.LocalCaches;
import java.util.List;
import java.util.Set;

/**
 * Ignores received evictions once Spring begins to destroy the caches. The node outlives the
 * caches, and calls to a closed cache may fail.
 */
final class LiveCaches implements LocalCaches {

  private final LocalCaches caches;
  private volatile boolean ended;

  LiveCaches(LocalCaches caches) {
    this.caches = caches;
  }

  void end() {
    ended = true;
  }

  @Override
  public Set<String> names() {
    return ended ? Set.of() : caches.names();
  }

  @Override
  public boolean accepts(String cache) {
    return !ended && caches.accepts(cache);
  }

  boolean hasEnded() {
    return ended;
  }

  @Override
  public List<String> resetBy(List<KeyText> scope) {
    return ended ? List.of() : caches.resetBy(scope);
  }

  @Override
  public void clear(String cache) {
    if (!ended) {
      caches.clear(cache);
    }
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    return ended || caches.evict(cache, key);
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    if (!ended) {
      caches.search(cache, keys);
    }
  }
}
