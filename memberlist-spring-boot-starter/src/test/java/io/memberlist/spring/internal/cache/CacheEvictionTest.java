package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.test.ReactiveDatabase;
import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** With whole applications: what one removes from its cache, the others remove as well. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class CacheEvictionTest {

  private static TestApplication a;
  private static TestApplication b;

  @BeforeAll
  static void startBoth() {
    a = start("a");
    b = start("b", "memberlist.join.seeds=" + a.seed());
    await().until(() -> a.memberlist().numMembers() == 2);
    await().until(() -> b.memberlist().numMembers() == 2);
  }

  @AfterAll
  static void endBoth() {
    b.close();
    a.close();
  }

  private static TestApplication start(String name, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.add("memberlist.name=" + name);
    all.add("memberlist.cache-eviction.enabled=true");
    all.add("memberlist.cache-eviction.caches=prices");
    return TestApplication.startWithoutWeb(List.of(Caches.class), all.toArray(String[]::new));
  }

  /** Without telling anybody. */
  @BeforeEach
  void empty() {
    for (var application : List.of(a, b)) {
      for (var name : List.of("prices", "own")) {
        ((Map<?, ?>) cache(application, name).getNativeCache()).clear();
      }
    }
  }

  private static Cache cache(TestApplication application, String name) {
    return application.context().getBean(CacheManager.class).getCache(name);
  }

  private static boolean has(TestApplication application, Object key) {
    return cache(application, "prices").get(key) != null;
  }

  private static void fill(TestApplication application, Object... keys) {
    for (var key : keys) {
      cache(application, "prices").putIfAbsent(key, "price");
    }
  }

  static class OwnPublisher {
    @Bean
    ClusterEventPublisher publisher() {
      return event -> "";
    }
  }

  /** Stands for an aspect that matches the publisher. */
  static class ProxiedPublisher implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof ClusterEventPublisher ? new ProxyFactory(bean).getProxy() : bean;
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(classes = {OwnPublisher.class, ProxiedPublisher.class})
  void evictionsTravelWhateverThePublisherIs(Class<?> publisher) {
    try (var plain = start("plain");
        var other =
            TestApplication.startWithoutWeb(
                List.of(Caches.class, publisher),
                "memberlist.name=other",
                "memberlist.join.seeds=" + plain.seed(),
                "memberlist.cache-eviction.enabled=true",
                "memberlist.cache-eviction.caches=prices")) {
      await().until(() -> plain.memberlist().numMembers() == 2);
      fill(plain, "there");
      fill(other, "back");

      cache(other, "prices").evict("there");
      cache(plain, "prices").evict("back");

      await().until(() -> !has(plain, "there") && !has(other, "back"));
    }
  }

  /** A rollback does not undo the change of a method with {@code REQUIRES_NEW}, for example. */
  @Test
  void aRollbackSendsWhatThisInstanceHasEvicted() {
    fill(b, "deferred", "immediate", "plain");
    var caches = a.context().getBean(CacheEvictions.class);
    var decorator = new TransactionAwareCacheDecorator(cache(a, "prices"));
    var aware = (Cache) caches.postProcessAfterInitialization(decorator, "aware");

    new TransactionTemplate(new NoDatabase())
        .executeWithoutResult(status -> {
          aware.evict("deferred");
          aware.evictIfPresent("immediate");
          cache(a, "prices").evict("plain");
          status.setRollbackOnly();
        });

    await().until(() -> !has(b, "immediate") && !has(b, "plain"));
    assertThat(has(b, "deferred")).isTrue();
  }

  /**
   * In a cluster of its own: on a busy machine, a leave can make the others clear a second later.
   */
  @Test
  void aTaskThatOutlastsTheLastPhaseStillEvicts() {
    try (var receiver = start("receiver")) {
      fill(receiver, "late");
      var all =
          new String[] {
            "memberlist.name=c",
            "memberlist.join.seeds=" + receiver.seed(),
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=prices"
          };
      var c = TestApplication.startWithoutWeb(List.of(Caches.class, LateExecutor.class), all);
      var node = c.memberlist();
      try (c) {
        await().until(() -> node.numMembers() == 2);
        var prices = cache(c, "prices");
        var executor = c.context().getBean(LateExecutor.class);
        executor.execute(() -> prices.evict(executor.destroying.join()));
        await().until(() -> executor.getActiveCount() == 1);
      }

      assertThat(node.status()).isEqualTo(Memberlist.Status.STOPPED);
      await().until(() -> !has(receiver, "late"));
    }
  }

  /** As with {@code spring.task.execution.shutdown.await-termination}. */
  static class LateExecutor extends ThreadPoolTaskExecutor {
    private static final long serialVersionUID = 1L;

    final transient CompletableFuture<String> destroying = new CompletableFuture<>();

    LateExecutor() {
      setWaitForTasksToCompleteOnShutdown(true);
      setAwaitTerminationSeconds(60);
    }

    @Override
    public void destroy() {
      destroying.complete("late");
      super.destroy();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class Caches {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices", "own");
    }

    /** Chosen by the class of the cache, as Spring Boot's providers for Caffeine and Redis are. */
    @Bean
    CacheMeterBinderProvider<ConcurrentMapCache> sizes() {
      return (cache, tags) ->
          registry ->
              registry.gaugeMapSize("size." + cache.getName(), tags, cache.getNativeCache());
    }

    @Bean
    ReactiveDatabase reactiveDatabase() {
      return new ReactiveDatabase();
    }

    @Bean
    SlowListener slowListener() {
      return new SlowListener();
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  @ClusterEvent("slow")
  record Slow(String text) {}

  static class SlowListener {
    private volatile Runnable work = () -> {};

    void hold(CompletableFuture<Void> entered, CompletableFuture<Void> released) {
      work =
          () -> {
            entered.complete(null);
            released.join();
          };
    }

    @EventListener
    void on(Slow event) {
      work.run();
    }
  }

  /** As applications declare it. */
  static class Prices {
    @CacheEvict("prices")
    public void changed(String sku) {}

    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void allChanged() {}

    @CacheEvict("prices")
    public Mono<String> changedLater(String sku) {
      return ReactiveDatabase.query().thenReturn(sku);
    }

    @CachePut("prices")
    public String replaced(String sku) {
      return "new price";
    }

    @Cacheable("prices")
    public String read(String sku) {
      return "price";
    }
  }

  @Test
  void anAnnotatedMethodRemovesTheKeyEverywhere() {
    fill(a, "A-1", "A-2");
    fill(b, "A-1", "A-2");

    a.context().getBean(Prices.class).changed("A-1");

    assertThat(has(a, "A-1")).isFalse();
    await().until(() -> !has(b, "A-1"));
    assertThat(has(a, "A-2")).isTrue();
    assertThat(has(b, "A-2")).isTrue();
  }

  @Test
  void aSharedCacheHasTheSameMetersAsAnyOther() {
    var registry = a.context().getBean(MeterRegistry.class);

    assertThat(registry.get("size.prices").gauge().getId().getTag("cache.manager"))
        .isNotNull()
        .isEqualTo(registry.get("size.own").gauge().getId().getTag("cache.manager"));
  }

  @Test
  void clearingClearsEverywhereAndIsNotToldBack() {
    fill(a, "A-1");
    fill(b, "A-1");

    long byA = published(a);
    long byB = published(b);
    b.context().getBean(Prices.class).allChanged();

    assertThat(has(b, "A-1")).isFalse();
    await().until(() -> !has(a, "A-1"));
    assertThat(published(a)).isEqualTo(byA);
    assertThat(published(b)).isEqualTo(byB + 1);
  }

  private static long published(TestApplication application) {
    return application
        .context()
        .getBean(ClusterEvents.class)
        .counts()
        .get(ClusterEventCounts.Outcome.PUBLISHED);
  }

  @Test
  void aNewValueIsARemovalForTheOthersAndOneThatWasReadIsNot() {
    var prices = a.context().getBean(Prices.class);
    fill(a, "A-1");
    fill(b, "A-1", "A-2");
    long before = published(a);

    prices.read("A-2");
    assertThat(published(a)).isEqualTo(before);
    prices.replaced("A-1");

    await().until(() -> !has(b, "A-1"));
    assertThat(has(b, "A-2")).isTrue();
    assertThat(cache(a, "prices").get("A-1", String.class)).isEqualTo("new price");
  }

  @Test
  void withinATransactionOthersAreToldAfterTheCommit() {
    long before = published(a);
    fill(b, "A-1");

    new TransactionTemplate(new NoDatabase())
        .executeWithoutResult(status -> {
          a.context().getBean(Prices.class).changed("A-1");
          assertThat(published(a)).isEqualTo(before);
        });

    assertThat(published(a)).isEqualTo(before + 1);
    await().until(() -> !has(b, "A-1"));
  }

  @Test
  void withinAReactiveTransactionOthersAreToldAgainAfterTheCommit() {
    fill(b, "A-1");
    var change = a.context().getBean(Prices.class).changedLater("A-1");

    TransactionalOperator.create(a.context().getBean(ReactiveDatabase.class))
        .transactional(
            change
                .then(ReactiveDatabase.query())
                .publishOn(Schedulers.boundedElastic())
                .doOnSuccess(unused -> {
                  await().until(() -> !has(b, "A-1"));
                  fill(b, "A-1");
                }))
        .block();

    await().until(() -> !has(b, "A-1"));
  }

  @Test
  void whatKeepsItFromWorkingIsSaidAtTheStart(CapturedOutput output) {
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    MemberlistAutoConfiguration.class,
                    MemberlistClusterEventsAutoConfiguration.class,
                    MemberlistCacheEvictionAutoConfiguration.class))
            .withPropertyValues(
                "memberlist.auto-startup=false",
                "memberlist.cache-eviction.enabled=true",
                "memberlist.cache-eviction.caches=prices,stokc");

    runner.run(
        context -> assertThat(output).contains("there is no CacheManager", "@EnableCaching"));
    runner
        .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("prices", "stock"))
        .run(context ->
            assertThat(output)
                .contains("Unknown cache 'stokc'", "[prices, stock]")
                .contains("no effect without @EnableCaching"));
    runner
        .withBean(CacheManager.class, ConcurrentMapCacheManager::new)
        .withPropertyValues("memberlist.cluster-events.enabled=false")
        .run(context -> assertThat(output).contains("set memberlist.cluster-events.enabled=true"));
  }

  @Test
  void aKeyThatCannotBeWrittenClearsTheWholeCacheThere() {
    var key = new Object();
    fill(a, key, "other");
    fill(b, key, "other");

    cache(a, "prices").evictIfPresent(key);

    await().until(() -> !has(b, "other"));
    assertThat(has(a, key)).isFalse();
    assertThat(has(a, "other")).isTrue();
    var registry = a.context().getBean(MeterRegistry.class);
    var counter = registry.get("memberlist.cache.key.clears").tag("cache", "prices");
    assertThat(counter.functionCounter().count()).isOne();
  }

  private record Sku(String name, LocalDate day) {}

  @Test
  void aCompositeKeyEvictsOneEntry() {
    var key = new SimpleKey(new Sku("tea", LocalDate.EPOCH), List.of(DayOfWeek.MONDAY));
    fill(b, key, "other");

    cache(a, "prices").evict(key);

    await().until(() -> !has(b, key));
    assertThat(has(b, "other")).isTrue();
  }

  @Test
  void cachesThatAreNotListedAreLeftAlone() {
    cache(b, "own").put("k", "v");

    cache(a, "own").evict("k");
    cache(a, "prices").invalidate(); // told, so what came before would have been
    fill(b, "A-1");
    cache(a, "prices").evict("A-1");

    await().until(() -> !has(b, "A-1"));
    assertThat(cache(b, "own").get("k")).isNotNull();
  }

  @Test
  void aSlowListenerDoesNotDelayEvictions() {
    var entered = new CompletableFuture<Void>();
    var released = new CompletableFuture<Void>();
    b.context().getBean(SlowListener.class).hold(entered, released);
    fill(b, "A-1");
    try {
      a.context().getBean(ClusterEventPublisher.class).publish(new Slow("event"));
      await().until(entered::isDone);

      cache(a, "prices").evict("A-1");

      await().until(() -> !has(b, "A-1"));
    } finally {
      released.complete(null);
    }
  }

  @Test
  void whatHappensWithoutARunningNodeIsLoggedAndCounted(CapturedOutput output) {
    try (var alone = start("alone")) {
      var clears =
          alone
              .context()
              .getBean(MeterRegistry.class)
              .get("memberlist.cache.clears")
              .tags("cache", "prices", "cause", "restarted")
              .functionCounter();
      assertThat(clears.count()).isZero();
      alone.memberlist().shutdown();
      fill(alone, "A-1", "A-2");
      cache(alone, "prices").evict("A-1");
      assertThat(has(alone, "A-1")).as("evicted without a running node").isFalse();
      IntStream.range(0, 10_000).forEach(cache(alone, "prices")::evict);

      alone.memberlist().start();

      await().until(() -> output.toString().contains("Cleared cache 'prices'"));
      assertThat(clears.count()).isOne();
      assertThat(has(alone, "A-2")).isFalse();
      var meters = alone.context().getBean(MeterRegistry.class);
      assertThat(meters.get("memberlist.cache.overflows").functionCounter().count()).isOne();
      assertThat(output).containsOnlyOnce("More than 10000 evictions from cache 'prices'");

      alone.memberlist().shutdown();
      cache(alone, "prices").evict("A-3");
    }
    assertThat(output).containsOnlyOnce("Evictions from cache 'prices' were not sent");
  }

  @Test
  void everythingElseIsTheCachesOwn() throws Exception {
    var cache = cache(a, "prices");

    assertThat(cache.getName()).isEqualTo("prices");
    assertThat(cache.putIfAbsent("k", "v")).isNull();
    assertThat(cache.putIfAbsent("k", "w").get()).isEqualTo("v");
    assertThat(cache.get("k", String.class)).isEqualTo("v");
    assertThat(cache.get("l", () -> "x")).isEqualTo("x");
    assertThat(cache.retrieve("l").get())
        .isInstanceOfSatisfying(
            Cache.ValueWrapper.class, value -> assertThat(value.get()).isEqualTo("x"));
    assertThat(cache.retrieve("m", () -> CompletableFuture.completedFuture("y")).get())
        .isEqualTo("y");
    assertThat(cache.getNativeCache()).isInstanceOf(ConcurrentMap.class);
    var manager = a.context().getBean(CacheManager.class);
    assertThat(manager.getCacheNames()).containsExactlyInAnyOrder("prices", "own");
    assertThat(manager.getCache("none")).isNull();
  }
}
