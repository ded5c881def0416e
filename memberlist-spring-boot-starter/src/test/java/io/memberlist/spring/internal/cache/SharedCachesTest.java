package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

class SharedCachesTest {

  /** A manager of a remote store asks that store for names, and a closed one refuses. */
  @Test
  void aManagerThatFailsKeepsNoEvictionFromTheOthers() {
    var caches = new SharedCaches(Set.of("prices"), eviction -> {});
    var local = new ConcurrentMapCacheManager("prices");
    caches.add(
        new ConcurrentMapCacheManager() {
          @Override
          public Collection<String> getCacheNames() {
            throw new IllegalStateException("the store is down");
          }
        });
    caches.add(local);
    var prices = local.getCache("prices");
    prices.put("tea", 1);
    prices.put("rum", 2);

    caches.evict("prices", new KeyText("text", "tea"));

    assertThat(prices.get("tea")).isNull();
    assertThat(prices.get("rum")).isNotNull();
    caches.clear("prices");
    assertThat(prices.get("rum")).isNull();
  }
}
