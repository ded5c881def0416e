package io.memberlist.spring.internal.cache;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
 * without the starter, and that of a put. The two take turns, and the median of the rounds' ratios
 * counts.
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

  record Price(String sku, long cents, Instant since) {}

  static final class Link {
    Link next = this;
  }

  /** Compares with hits without the starter, of which about 4,000 take a millisecond. */
  @Test
  void aPutOfAnySizeOrShapeTakesLessThanFourThousandHits() {
    var mesh = Stream.generate(ArrayList<Object>::new).limit(100).toList();
    mesh.forEach(each -> each.addAll(mesh));
    var ring = new Link();
    for (int i = 0; i < 500_000; i++) {
      var link = new Link();
      link.next = ring.next;
      ring.next = link;
    }
    var values = new LinkedHashMap<String, Object>();
    values.put("a record", prices(1).getFirst());
    values.put("1,000 records", prices(1_000));
    values.put("100 kB of text", "x".repeat(100_000));
    values.put("8 MB of bytes", new byte[8 << 20]);
    values.put("8 MB of records", prices(80_000));
    values.put("8 MB in lists of lists", Stream.generate(() -> prices(300)).limit(300).toList());
    values.put(
        "a map of 1,500 records", prices(1_500).stream().collect(toMap(Price::sku, it -> it)));
    values.put(
        "8 MB in a map", prices(2_000).stream().collect(toMap(it -> it, _ -> new byte[4_000])));
    values.put("100 objects that all know each other", mesh);
    values.put("a ring of 500,000 objects", ring);
    var softly = new SoftAssertions();
    try (var plain = new AnnotationConfigApplicationContext(Shop.class);
        var shared =
            TestApplication.startWithoutWeb(
                List.of(Shop.class), "memberlist.cache-eviction.enabled=true")) {
      var cache = shared.context().getBean(CacheManager.class).getCache("prices");
      var hits = DoubleStream.generate(() -> nanos(plain.getBean(Prices.class)::plain));
      double hit = hits.limit(WARM_UPS).min().orElseThrow();
      values.values().forEach(value -> medianNanos(() -> cache.put("sku", value))); // to warm up
      values.forEach((name, value) -> {
        double put = medianNanos(() -> cache.put("sku", value));
        System.out.printf("put of %s: %.1f µs, or %.0f hits%n", name, put / 1000, put / hit);
        softly.assertThat(put / hit).as(name).isLessThan(4_000);
      });
    }
    softly.assertAll();
  }

  private static List<Price> prices(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new Price("sku-" + i, i, Instant.now()))
        .toList();
  }

  private static double medianNanos(Runnable call) {
    var clock = ManagementFactory.getThreadMXBean();
    var nanos = new double[2_000];
    for (int i = 0; i < nanos.length; i++) {
      long before = clock.getCurrentThreadCpuTime();
      call.run();
      nanos[i] = clock.getCurrentThreadCpuTime() - before;
    }
    Arrays.sort(nanos);
    return nanos[nanos.length / 2];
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
