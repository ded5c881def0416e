package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import org.jspecify.annotations.Nullable;

/**
 * A cache eviction as a cluster event, which is how members without channels send and receive it.
 * They clear the whole cache if they do not know the type of the key.
 *
 * @param cache the cache name
 * @param type the key type, null for the whole cache
 * @param key the key as a string, null for the whole cache
 * @hidden
 */
@Internal
@ClusterEvent("memberlist.cache-eviction")
public record CacheEviction(String cache, @Nullable String type, @Nullable String key) {

  /** A longer key could exceed the size that members without channels accept for an event. */
  private static final int LONGEST_KEY = 1024;

  static CacheEviction of(Eviction eviction) {
    var key = eviction.key();
    return key == null || key.text().length() > LONGEST_KEY
        ? new CacheEviction(eviction.cache(), null, null)
        : new CacheEviction(eviction.cache(), key.kind(), key.text());
  }

  /** Returns null for the whole cache. */
  @Nullable KeyText keyText() {
    return type == null || key == null ? null : new KeyText(type, key);
  }
}
