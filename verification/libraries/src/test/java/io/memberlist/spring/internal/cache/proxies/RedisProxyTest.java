package io.memberlist.spring.internal.cache.proxies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;

/** Redis's cache and its manager get proxies without a copy of their fields. */
@Tag("boot")
class RedisProxyTest {

  private final RedisCacheManager manager =
      RedisCacheManager.builder(mock(RedisCacheWriter.class)).build();

  private static Object proxy(Object target) {
    var proxy = Proxies.of(Object.class, target, Proxies.Call::proceed);
    assertThat(ProxyClass.of(target.getClass(), proxy.getClass(), field -> false)).isNotNull();
    return proxy;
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
