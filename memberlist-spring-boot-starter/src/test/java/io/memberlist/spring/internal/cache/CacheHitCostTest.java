package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A hit changes nothing, so it allocates at most a quarter more than without eviction. */
class CacheHitCostTest extends EvictingContext {

  private static final int CALLS = 2_000;
  private static final int MOST_ROUNDS = 200;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class Plain {
    @Bean
    CacheManager manager() {
      return new CaffeineCacheManager();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class TransactionAware {
    @Bean
    CacheManager manager() {
      return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager());
    }
  }

  static class Prices {
    @Cacheable("prices")
    public String listed(String item) {
      return item;
    }

    @Cacheable("other")
    public String unlisted(String item) {
      return item;
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public String synced(String item, int amount) {
      return item;
    }
  }

  @Test
  void inAListedCache() {
    assertCheap(Plain.class, beans -> beans.getBean(Prices.class)::listed);
  }

  @Test
  void inAnUnlistedCache() {
    assertCheap(Plain.class, beans -> beans.getBean(Prices.class)::unlisted);
  }

  @Test
  void behindATransactionAwareManager() {
    assertCheap(TransactionAware.class, beans -> beans.getBean(Prices.class)::listed);
  }

  @Test
  void withSyncAndAKeyOfSeveralParts() {
    assertCheap(
        Plain.class,
        beans -> {
          var prices = beans.getBean(Prices.class);
          return item -> prices.synced(item, 1);
        });
  }

  private void assertCheap(
      Class<?> caching, Function<ApplicationContext, UnaryOperator<String>> hit) {
    start(caching, Prices.class);
    try (var plain = new AnnotationConfigApplicationContext(caching, Prices.class)) {
      var with = hit.apply(context);
      var without = hit.apply(plain);
      // The compiler removes allocations as it goes, so only neighbouring rounds are comparable.
      double ratio = Double.MAX_VALUE;
      allocated(with);
      allocated(without);
      for (int round = 0; round < MOST_ROUNDS && ratio > 1.25; round++) {
        ratio = allocated(with) / (double) allocated(without);
      }
      assertThat(ratio).isLessThanOrEqualTo(1.25);
    }
  }

  private static long allocated(UnaryOperator<String> hit) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < CALLS; i++) {
      var unused = hit.apply("tea");
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
