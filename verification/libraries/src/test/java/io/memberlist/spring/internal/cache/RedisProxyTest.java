package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.mockito.Mockito.mock;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;

/**
 * Redis's cache and its manager get proxies without a warning of Java 26 and newer. Passes in the
 * policy of those versions, so that it runs on any JDK.
 */
@Tag("boot")
class RedisProxyTest {

  private static final FinalFieldPolicy FAIL_ON_WARNING =
      new FinalFieldPolicy(false, field -> fail("Java would warn of " + field));

  private final RedisCacheManager manager =
      RedisCacheManager.builder(mock(RedisCacheWriter.class)).build();

  private static Object proxy(Object target) {
    return Proxies.subclass(target.getClass(), FAIL_ON_WARNING).orElseThrow().newProxy(target);
  }

  /** That getter is final, so it runs on the proxy and reads a field that the constructor sets. */
  @Test
  void theCacheStillAllowsNullValues() {
    var proxy = (RedisCache) proxy(manager.getCache("prices"));

    assertThat(proxy.isAllowNullValues()).isTrue();
  }

  @Test
  void theManagerKeepsItsClass() {
    assertThat(proxy(manager)).isInstanceOf(RedisCacheManager.class);
  }
}
