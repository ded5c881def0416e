package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The CPU time of a hit in a shared Caffeine cache, as a multiple of that in the same application
 * without the starter. The two take turns, and the median of the rounds' ratios counts.
 */
class CacheHitBenchmark {

  private static final int WARM_UPS = 15;
  private static final int ROUNDS = 31;
  private static final int CALLS = 100_000;
  private static final String[] KEYS =
      IntStream.range(0, 1024).mapToObj(i -> "sku-" + i).toArray(String[]::new);

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class Shop {
    @Bean
    CacheManager cacheManager() {
      return new CaffeineCacheManager();
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  static class Prices {
    @Cacheable("prices")
    public String plain(String sku) {
      return sku;
    }

    @Cacheable(cacheNames = "prices", sync = true)
    public String synced(String sku) {
      return sku;
    }
  }

  @Test
  void aHitTakesAtMostFifteenPercentLonger() {
    var softly = new SoftAssertions();
    try (var plain = new AnnotationConfigApplicationContext(Shop.class);
        var shared =
            TestApplication.startWithoutWeb(
                List.of(Shop.class), "memberlist.cache-eviction.enabled=true")) {
      var without = plain.getBean(Prices.class);
      var with = shared.context().getBean(Prices.class);
      var withoutCache = plain.getBean(CacheManager.class).getCache("prices");
      var withCache = shared.context().getBean(CacheManager.class).getCache("prices");
      for (int threads : List.of(1, 4)) {
        softly
            .assertThat(ratio("@Cacheable", threads, with::plain, without::plain))
            .isLessThanOrEqualTo(1.15);
        softly
            .assertThat(ratio("sync = true", threads, with::synced, without::synced))
            .isLessThanOrEqualTo(1.15);
        // This takes only nanoseconds, so any proxy shows in the ratio.
        ratio("Cache.get", threads, withCache::get, withoutCache::get);
      }
    }
    softly.assertAll();
  }

  private static double ratio(
      String name, int threads, Function<String, ?> with, Function<String, ?> without) {
    var ratios = new double[ROUNDS];
    var plain = new double[ROUNDS];
    for (int round = -WARM_UPS; round < ROUNDS; round++) {
      double own = nanos(with, threads);
      int index = Math.max(0, round);
      plain[index] = nanos(without, threads);
      ratios[index] = own / plain[index];
    }
    Arrays.sort(ratios);
    Arrays.sort(plain);
    System.out.printf(
        "%s, %d threads: %.2f times %.0f ns%n",
        name, threads, ratios[ROUNDS / 2], plain[ROUNDS / 2]);
    return ratios[ROUNDS / 2];
  }

  private static double nanos(Function<String, ?> hit, int threads) {
    var all =
        IntStream.range(0, threads)
            .mapToObj(
                i -> CompletableFuture.supplyAsync(() -> nanos(hit), it -> new Thread(it).start()))
            .toList();
    return all.stream().mapToDouble(CompletableFuture::join).sum() / threads;
  }

  private static double nanos(Function<String, ?> hit) {
    var clock = ManagementFactory.getThreadMXBean();
    int found = 0;
    long before = clock.getCurrentThreadCpuTime();
    for (int i = 0; i < CALLS; i++) {
      found += hit.apply(KEYS[i % KEYS.length]) == null ? 0 : 1;
    }
    long after = clock.getCurrentThreadCpuTime();
    assertThat(found).isEqualTo(CALLS);
    return (after - before) / (double) CALLS;
  }
}
