package io.memberlist.spring.test.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.InfrastructureProxy;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** Cache eviction puts a proxy in front of the cache manager, which Mockito must see through. */
@SpringBootTest(
    properties = {"spring.application.name=shop", "memberlist.cache-eviction.enabled=true"})
class CacheManagerSpyTest {

  @TestConfiguration(proxyBeanMethods = false)
  @EnableCaching
  @Import(Prices.class)
  static class Caches {

    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  static class Prices {

    @Cacheable("prices")
    public int of(String sku) {
      return 10;
    }
  }

  @MockitoSpyBean CacheManager caches;
  @Autowired Prices prices;

  @Test
  void aSpyBeanIsVerified() {
    clearInvocations(caches);

    prices.of("tea");
    caches.getCacheNames();

    verify(caches, atLeastOnce()).getCache("prices");
    verify(caches, atLeastOnce()).getCacheNames();
  }

  @Test
  void aSpyBeanIsStubbed() {
    var filled = new ConcurrentMapCache("prices");
    filled.put("tea", 7);

    doReturn(filled).when(caches).getCache("prices");

    assertThat(prices.of("tea")).isEqualTo(7);
  }

  @Test
  void aSpyOfTheProxyItselfRemainsASpy() {
    var cache = spy(caches.getCache("prices"));

    cache.evict("tea");

    verify(cache).evict("tea");
    verifyNoMoreInteractions(cache);
  }

  @Test
  void theProxiesOfOthersAreLeftAlone() {
    var target = mock(Runnable.class);
    InfrastructureProxy proxy = () -> target;

    assertThat(mockingDetails(proxy).isMock()).isFalse();
  }
}
