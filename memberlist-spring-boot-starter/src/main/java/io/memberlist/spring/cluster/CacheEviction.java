package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import org.jspecify.annotations.Nullable;

/**
 * A cache eviction in the form of a cluster event, for members that run an older version without
 * channels. Such a member clears the whole cache if it does not know the key's type.
 *
 * @param cache the cache name
 * @param type the key type, null for the whole cache
 * @param key the key as a string, null for the whole cache
 * @hidden
 */
@Internal
@ClusterEvent("memberlist.cache-eviction")
public record CacheEviction(String cache, @Nullable String type, @Nullable String key) {

  /** The longest key to send. A longer one could exceed the event size limit of older versions. */
  private static final int LONGEST_KEY = 1024;

  static CacheEviction of(Eviction eviction) {
    var key = eviction.key();
    return key == null || key.text().length() > LONGEST_KEY
        ? new CacheEviction(eviction.cache(), null, null)
        : new CacheEviction(eviction.cache(), key.kind(), key.text());
  }

  /** Returns the key, or null if the whole cache is to be cleared. */
  @Nullable KeyText keyText() {
    return type == null || key == null ? null : new KeyText(type, key);
  }
}
