package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.function.Consumer;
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
import org.springframework.transaction.support.TransactionTemplate;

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

    @Cacheable(cacheNames = "prices", unless = "#result == null")
    public String absent(String item) {
      return null;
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

  @Test
  void aTransactionThatTouchesNoCacheAllocatesUnderAHundredBytesMore() {
    start(Plain.class, NoDatabase.class);
    var watched = new TransactionTemplate(context.getBean(NoDatabase.class));
    var plain = new TransactionTemplate(new NoDatabase());

    long more = Long.MAX_VALUE;
    for (int round = 0; round < MOST_ROUNDS && more >= 100; round++) {
      long with = allocated(item -> watched.execute(_ -> item));
      more = (with - allocated(item -> plain.execute(_ -> item))) / CALLS;
    }

    assertThat(more).isLessThan(100);
  }

  @Test
  void aMissThatStoresNothingKeepsNoKey() {
    start(Plain.class, Prices.class);
    var cache = context.getBean(CacheManager.class).getCache("prices");
    var annotated = missed(context.getBean(Prices.class)::absent);
    var byHand = missed(cache::get);

    await()
        .until(() -> {
          System.gc();
          return annotated.get() == null && byHand.get() == null;
        });
  }

  private static WeakReference<String> missed(Consumer<String> lookup) {
    var key = "x".repeat(10_000);
    lookup.accept(key);
    return new WeakReference<>(key);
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
