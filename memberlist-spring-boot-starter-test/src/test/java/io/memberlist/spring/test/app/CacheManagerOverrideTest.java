package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.app.CacheManagerSpyTest.Caches;
import io.memberlist.spring.test.app.CacheManagerSpyTest.Prices;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.convention.TestBean;

/** A test's own cache manager passes no post-processor, which does not stop the startup. */
@SpringBootTest(
    properties = {"spring.application.name=shop", "memberlist.cache-eviction.enabled=true"})
@Import(Caches.class)
class CacheManagerOverrideTest {

  @TestBean CacheManager cacheManager;
  @Autowired Prices prices;

  static CacheManager cacheManager() {
    var manager = new ConcurrentMapCacheManager();
    manager.getCache("prices");
    return manager;
  }

  @Test
  void theApplicationUsesIt() {
    cacheManager.getCache("prices").put("tea", 7);

    assertThat(prices.of("tea")).isEqualTo(7);
  }
}
