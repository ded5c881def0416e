package io.memberlist.research.topics;

import com.github.benmanes.caffeine.cache.Cache;
import java.util.List;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** A process in which one of three instances evicts 10,000 entries, right after their start. */
final class EvictionTrial {

  private static final int ENTRIES = 10_000;
  private static final long UNTOUCHED = -1;

  @EnableAutoConfiguration
  @EnableCaching
  static class Application {
    @Bean
    CaffeineCacheManager cacheManager() {
      return new CaffeineCacheManager();
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  static class Prices {
    @Cacheable("prices")
    public long of(long id) {
      return id;
    }

    @CacheEvict("prices")
    public void changed(long id) {}
  }

  private EvictionTrial() {}

  public static void main(String[] args) {
    TrialProcess.run(EvictionTrial::measure);
  }

  private static void measure() {
    var instances =
        SpringCluster.start(
            Application.class,
            3,
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=prices");
    for (var each : instances) {
      var prices = each.getBean(Prices.class);
      for (long id = UNTOUCHED; id < ENTRIES; id++) {
        prices.of(id);
      }
    }
    var writer = instances.get(0).getBean(Prices.class);
    long start = System.nanoTime();
    for (long id = 0; id < ENTRIES; id++) {
      writer.changed(id);
    }
    long evicted = System.nanoTime();
    Subscribers.await(() -> entries(instances) <= instances.size(), "the evictions");
    long end = System.nanoTime();
    if (entries(instances) < instances.size()) {
      throw new IllegalStateException("a cache was cleared, or lost an entry that had not changed");
    }
    TrialProcess.result("evicting", (evicted - start) / 1e9);
    TrialProcess.result("stale", (end - start) / 1e9);
  }

  private static long entries(List<ApplicationContext> instances) {
    return instances.stream()
        .map(each -> each.getBean(CacheManager.class).getCache("prices").getNativeCache())
        .mapToLong(cache -> ((Cache<?, ?>) cache).estimatedSize())
        .sum();
  }
}
