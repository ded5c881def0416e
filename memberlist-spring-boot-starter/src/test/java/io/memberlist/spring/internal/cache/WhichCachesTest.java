package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCache;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** Which caches are shared, with and without a list, and what the start says of the others. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class WhichCachesTest {

  private static final String ENABLED = "memberlist.cache-eviction.enabled=true";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistCacheEvictionAutoConfiguration.class))
          .withPropertyValues("memberlist.auto-startup=false");

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class Dynamic {
    @Bean
    CacheManager cacheManager() {
      return new CaffeineCacheManager();
    }
  }

  static class Prices {
    @Cacheable("prices")
    public int of(String sku) {
      return 1;
    }
  }

  private static TestApplication start(String name, String application, String... more) {
    var all = new ArrayList<>(List.of(more));
    all.addAll(
        List.of(ENABLED, "memberlist.name=" + name, "spring.application.name=" + application));
    return TestApplication.startWithoutWeb(List.of(Dynamic.class), all.toArray(String[]::new));
  }

  private static Cache cache(ApplicationContext context, String name) {
    return context.getBean(CacheManager.class).getCache(name);
  }

  @Test
  @Tag("boot")
  void withoutAListALaterCacheIsSharedAmongOwnInstancesOnly(CapturedOutput output) {
    try (var a = start("a", "shop");
        var b = start("b", "shop", "memberlist.join.seeds=" + a.seed());
        var other =
            start(
                "other",
                "billing",
                "memberlist.join.seeds=" + a.seed(),
                "memberlist.cache-eviction.caches=later,last");
        var lagging =
            start(
                "lagging",
                "shop",
                "memberlist.join.seeds=" + a.seed(),
                "memberlist.cache-eviction.caches=last")) {
      var all = List.of(a, b, other, lagging);
      await().until(() -> all.stream().allMatch(each -> each.memberlist().numMembers() == 4));
      for (var each : all) {
        List.of("tea", "rum", "gin").forEach(key -> cache(each.context(), "later").put(key, 1));
        cache(each.context(), "last").put("end", 1);
      }

      cache(other.context(), "later").evict("gin");
      cache(a.context(), "later").evict("tea");
      cache(a.context(), "later").evict("wine");
      cache(a.context(), "last").evict("end");

      await().until(() -> cache(b.context(), "last").get("end") == null);
      await().until(() -> cache(lagging.context(), "last").get("end") == null);
      assertThat(cache(b.context(), "later").get("tea")).isNull();
      assertThat(cache(b.context(), "later").get("rum")).isNotNull();
      assertThat(cache(b.context(), "later").get("gin")).isNotNull();
      assertThat(cache(other.context(), "later").get("tea")).isNotNull();
      assertThat(output).containsOnlyOnce("shares the evictions of cache 'later', but this one");

      List.of("last", "later").forEach(name -> cache(b.context(), name).get("end", () -> 1));
      b.memberlist().shutdown();
      b.memberlist().start();

      var status = b.context().getBean(CacheEvictions.class);
      await().until(() -> status.sharedCaches().stream().noneMatch(c -> c.clears().isEmpty()));
      assertThat(FeatureStatus.ofAll(b.context().getBeanFactory())).contains(status);
      assertThat(status.sharedCaches())
          .extracting(CacheStatus::name)
          .containsExactly("last", "later");
      assertThat(status.sharedCaches().get(1).clears())
          .extracting(CacheStatus.Clear::cause)
          .contains("restarted");
      var meters = b.context().getBean(MeterRegistry.class);
      assertThat(meters.find("memberlist.cache.clears").tag("cache", "later").meters())
          .isNotEmpty();
      assertThat(meters.find("memberlist.cache.overflows").tag("cache", "later").meters())
          .isNotEmpty();
    }
  }

  @Test
  void theStartNamesTheCachesThatItLeavesOut(CapturedOutput output) {
    var unknown = new SimpleCacheManager();
    unknown.setCaches(List.of(new NoOpCache("custom")));
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.shared-store-managers=remote")
        .withBean(
            "local",
            CacheManager.class,
            () -> new ConcurrentMapCacheManager("prices", SERVICE_INSTANCE_CACHE_NAME))
        .withBean("remote", CacheManager.class, () -> new ConcurrentMapCacheManager("sessions"))
        .withBean("unknown", CacheManager.class, () -> unknown)
        .run(context ->
            assertThat(context.getBean(CacheEvictions.class).names()).containsExactly("prices"));

    assertThat(output).contains("they keep no entries here: [custom, sessions]");
  }

  @Test
  void aReceivedEvictionLeavesTheCachesOfANamedManagerAlone() {
    runner
        .withPropertyValues(
            ENABLED,
            "memberlist.cache-eviction.caches=prices",
            "memberlist.cache-eviction.shared-store-managers=remote")
        .withBean("local", CacheManager.class, () -> new ConcurrentMapCacheManager("prices"))
        .withBean("remote", CacheManager.class, () -> new ConcurrentMapCacheManager("prices"))
        .run(context -> {
          var local = context.getBean("local", CacheManager.class).getCache("prices");
          var remote = context.getBean("remote", CacheManager.class).getCache("prices");
          local.put("tea", 1);
          remote.put("tea", 1);

          Evictions.receive(context, new Eviction("prices", null));

          assertThat(local.get("tea")).isNull();
          assertThat(remote.get("tea")).isNotNull();
        });
  }

  @Test
  void aMisspeltManagerFailsTheStart() {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.shared-store-managers=remtoe")
        .withUserConfiguration(Dynamic.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll("shared-store-managers", "remtoe"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prices stock", "\"prices,stock\"", " 'prices' , stock "})
  void theListIsReadLikeEveryOther(String list) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.caches=" + list)
        .withUserConfiguration(Dynamic.class)
        .run(context ->
            assertThat(context.getBean(CacheEvictions.class).names())
                .containsExactly("prices", "stock"));
  }

  @Test
  void aListedNameMayStillHaveABlank(CapturedOutput output) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.caches=daily prices")
        .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("daily prices"))
        .run(context -> {
          cache(context, "daily prices").evict("tea");
          assertThat(context.getBean(CacheEvictions.class).names()).contains("daily prices");
        });

    assertThat(output).doesNotContain("Unknown cache");
  }

  @ParameterizedTest
  @ValueSource(strings = {"logins tokens", "\"logins,tokens\"", " 'logins' , tokens "})
  void excludedCachesAreNeitherSharedNorAdvised(String list, CapturedOutput output) {
    var excluding =
        runner
            .withPropertyValues("memberlist.cache-eviction.exclude=" + list)
            .withBean(
                CacheManager.class,
                () -> new ConcurrentMapCacheManager("prices", "logins", "tokens"));

    excluding.run(context ->
        assertThat(UnsharedCaches.in(context.getBeanFactory())).containsExactly("prices"));
    for (var listed : List.of("", "prices,logins")) {
      excluding
          .withPropertyValues(ENABLED, "memberlist.cache-eviction.caches=" + listed)
          .run(context -> {
            var evictions = context.getBean(CacheEvictions.class);
            assertThat(evictions.names()).containsExactly("prices");
            assertThat(evictions.settings())
                .containsEntry("memberlist.cache-eviction.exclude", "logins, tokens");
            assertThat(UnsharedCaches.in(context.getBeanFactory())).isEmpty();
          });
    }
    assertThat(output.toString().lines().filter(line -> line.contains("Sharing the evictions")))
        .hasSize(2)
        .allMatch(line -> line.contains("A shared cache may be emptied at any time"))
        .allMatch(line -> line.contains("Excluded: [logins, tokens]"));
    assertThat(output).doesNotContain("Unknown cache");
  }

  @Test
  void anExclusionOfACacheThatCodeCreatesLaterIsNoWarning(CapturedOutput output) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.exclude=failed-logins,pins")
        .withUserConfiguration(Dynamic.class, Prices.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output.toString().lines().filter(line -> line.contains("does not exist yet")))
        .hasSize(2)
        .allMatch(line -> line.contains("INFO"));
    assertThat(output).doesNotContain("Unknown cache");
  }

  @Test
  void withCachingSwitchedOffNothingIsSaidToBeShared(CapturedOutput output) {
    runner
        .withPropertyValues(ENABLED)
        .withBean(CacheManager.class, NoOpCacheManager::new)
        .run(
            context -> assertThat(output).contains("no cache is shared").doesNotContain("Sharing"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prcies", "price", "PRICES", "prizes"})
  void aMisspeltExclusionIsWarnedOf(String name, CapturedOutput output) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.exclude=" + name)
        .withUserConfiguration(Dynamic.class, Prices.class)
        .run(context ->
            assertThat(output)
                .contains("Unknown cache '" + name + "' in memberlist.cache-eviction.exclude"));
  }

  /** Returns a manager that decorates each cache, which shows what the function makes of it. */
  private static CacheManager decorating(Function<Cache, Object> store, String... names) {
    var manager =
        new CaffeineCacheManager() {
          @Override
          protected Cache createCaffeineCache(String name) {
            var inner = super.createCaffeineCache(name);
            var decorator = mock(Decorator.class, delegatesTo(inner));
            doAnswer(_ -> store.apply(inner)).when(decorator).getNativeCache();
            return decorator;
          }
        };
    List.of(names).forEach(manager::getCache);
    return manager;
  }

  interface Decorator extends Cache {}

  @Test
  void aDecoratorThatIsCreatedOnDemandStopsTheStartupIfAnAnnotationNamesIt() {
    runner
        .withPropertyValues(ENABLED)
        .withUserConfiguration(Caching.class, Prices.class)
        .withBean(CacheManager.class, () -> decorating(Cache::getNativeCache))
        .run(it -> assertThat(it).getFailure().hasMessageContaining("[prices] are local"));
  }

  @EnableCaching
  static class Caching {}

  /** It may need a tenant, or have a second level that all instances use. */
  @Test
  void aDecoratorAroundASharedCacheGetsNoEvictionsItself() {
    var inner = new ConcurrentMapCacheManager("prices");
    var decorator = mock(Decorator.class, delegatesTo(inner.getCache("prices")));
    var outer = new SimpleCacheManager();
    outer.setCaches(List.of(decorator));
    runner
        .withPropertyValues(ENABLED)
        .withBean("inner", CacheManager.class, () -> inner)
        .withBean("outer", CacheManager.class, () -> outer, bean -> bean.setPrimary(true))
        .run(context -> {
          cache(context, "prices").put("tea", 1);

          Evictions.clearAll(context);

          assertThat(cache(context, "prices").get("tea")).isNull();
          verify(decorator, never()).clear();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"exclude=prices", "shared-store-managers=outer"})
  void aRemedyAlsoHoldsForARenamedCacheOfAManagerBehind(String remedy) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction." + remedy)
        .withBean("inner", CacheManager.class, () -> decorating(_ -> "a remote store"))
        .withInitializer(it ->
            ((GenericApplicationContext) it)
                .registerBean(
                    "outer",
                    CacheManager.class,
                    () -> new Versioned(it.getBean("inner", CacheManager.class)),
                    bean -> bean.setPrimary(true)))
        .run(it -> assertThat(cache(it, "prices").getName()).isEqualTo("prices@v7"));
  }

  static Stream<Function<Cache, Object>> stores() {
    return Stream.of(
        Cache::getNativeCache,
        _ -> "a store of an unknown library",
        _ -> null,
        _ -> {
          throw new UnsupportedOperationException();
        });
  }

  @ParameterizedTest
  @MethodSource("stores")
  void aCacheOfAnUnknownClassIsRefusedUntilItIsDeclared(Function<Cache, Object> store) {
    var enabled = runner.withPropertyValues(ENABLED);
    var early = enabled.withBean("unknown", CacheManager.class, () -> decorating(store, "own"));

    early.run(it -> assertThat(it).getFailure().hasMessageContaining("the caches [own] are local"));
    enabled
        .withBean(CacheManager.class, () -> decorating(store))
        .run(it -> assertThatThrownBy(() -> cache(it, "later")).hasMessageContaining("[later]"));
    for (var remedy : List.of("caches=own", "exclude=own", "shared-store-managers=unknown")) {
      early
          .withPropertyValues("memberlist.cache-eviction." + remedy)
          .run(it -> assertThat(cache(it, "own")).isNotNull());
    }
  }

  /** Adds a version to each name, and lists its caches without it. */
  record Versioned(CacheManager inner) implements CacheManager {
    @Override
    public Cache getCache(String name) {
      return new TransactionAwareCacheDecorator(inner.getCache(name + "@v7"));
    }

    @Override
    public Collection<String> getCacheNames() {
      return inner.getCacheNames().stream().map(name -> name.replace("@v7", "")).toList();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "exclude=attempts, true", "exclude=attempts, false",
    "exclude=attempts@v7, true", "exclude=attempts@v7, false",
    "caches=prices, true", "caches=prices, false",
    "caches=prices@v7, true", "caches=prices@v7, false"
  })
  void aPropertyMatchesTheNameThatWasAskedForOrTheCachesOwn(String property, boolean innerIsBean) {
    runner
        .withPropertyValues(ENABLED, "memberlist.cache-eviction." + property)
        .withBean("inner", CacheManager.class, CaffeineCacheManager::new)
        .withInitializer(it ->
            ((GenericApplicationContext) it)
                .registerBean(
                    "outer",
                    CacheManager.class,
                    () ->
                        new Versioned(
                            innerIsBean
                                ? it.getBean("inner", CacheManager.class)
                                : new CaffeineCacheManager()),
                    bean -> bean.setPrimary(true)))
        .run(context -> {
          var counts = context.getBean(ClusterEvents.class).counts();
          var attempts = cache(context, "attempts");
          var prices = cache(context, "prices");
          attempts.evict("bob");
          assertThat(counts.get(ClusterEventCounts.Outcome.PUBLISHED)).isZero();
          prices.evict("rum");
          assertThat(counts.get(ClusterEventCounts.Outcome.PUBLISHED)).isOne();
          List.of(attempts, prices).forEach(cache -> cache.put("ann", 1));

          Evictions.clearAll(context);

          assertThat(attempts.get("ann")).isNotNull();
          assertThat(prices.get("ann")).isNull();
        });
  }

  @Test
  void aMockedCacheIsLeftAlone() {
    var manager = mock(CacheManager.class);
    var cache = mock(Cache.class);
    doReturn("prices").when(cache).getName();
    doReturn(cache).when(manager).getCache("prices");

    runner
        .withPropertyValues(ENABLED)
        .withBean(CacheManager.class, () -> manager)
        .run(it -> assertThat(cache(it, "prices")).isSameAs(cache));
  }

  @Test
  @Tag("boot")
  void aRemovedCacheGoesWithItsMeters() {
    try (var alone = TestApplication.startWithoutWeb(List.of(Dynamic.class), ENABLED)) {
      var manager = alone.context().getBean(CaffeineCacheManager.class);
      var meters = alone.context().getBean(MeterRegistry.class);
      var store = new WeakReference<>(manager.getCache("tenant").getNativeCache());
      assertThat(meters.getMeters()).anyMatch(it -> "tenant".equals(it.getId().getTag("cache")));

      manager.removeCache("tenant");

      assertThat(meters.getMeters()).noneMatch(it -> "tenant".equals(it.getId().getTag("cache")));
      await()
          .until(() -> {
            System.gc();
            return store.get() == null;
          });
    }
  }

  static class Second {
    @Bean(defaultCandidate = false)
    CacheManager second() {
      return new ConcurrentMapCacheManager();
    }
  }

  @Test
  @Tag("boot")
  void aResetClearsOneManagersCachesOnTheOthersAndTheEndpointClearsAll() throws Exception {
    List<Class<?>> sources = List.of(Dynamic.class, Second.class);
    var exposed = "management.endpoints.web.exposure.include=caches";
    try (var a = TestApplication.start(sources, ENABLED, exposed, "memberlist.name=a");
        var b =
            TestApplication.startWithoutWeb(
                sources, ENABLED, "memberlist.name=b", "memberlist.join.seeds=" + a.seed())) {
      await().until(() -> a.memberlist().numMembers() == 2);
      var first = b.context().getBean("cacheManager", CacheManager.class).getCache("prices");
      var second = b.context().getBean("second", CacheManager.class).getCache("stock");
      List.of(first, second).forEach(cache -> cache.put("tea", 1));

      a.context().getBean(CaffeineCacheManager.class).resetCaches();
      await().until(() -> first.get("tea") == null);
      assertThat(second.get("tea")).isNotNull();

      var address = URI.create("http://127.0.0.1:" + a.port() + "/actuator/caches");
      var request = HttpRequest.newBuilder(address).DELETE().build();
      var response = HttpClient.newHttpClient().send(request, BodyHandlers.discarding());
      assertThat(response.statusCode()).isEqualTo(204);
      await().until(() -> second.get("tea") == null);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aListWithoutTheSwitchIsRefused(boolean lazy) {
    var listed =
        runner
            .withPropertyValues("memberlist.cache-eviction.caches[0]=prices")
            .withInitializer(context -> {
              if (lazy) {
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor());
              }
            });

    listed.run(context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .hasMessageContainingAll("[prices]", "'memberlist.cache-eviction.enabled' to true"));
    for (var off : List.of("memberlist.cache-eviction.enabled=false", "memberlist.enabled=false")) {
      listed.withPropertyValues(off).run(context -> assertThat(context).hasNotFailed());
    }
  }

  @Test
  void localCachesThatAreNotSharedAreNamedBeforeTheirFirstUse() {
    var caching = runner.withUserConfiguration(Dynamic.class, Prices.class);

    caching.run(context ->
        assertThat(UnsharedCaches.in(context.getBeanFactory())).containsExactly("prices"));
    caching
        .withPropertyValues(ENABLED, "memberlist.cache-eviction.caches=stock")
        .run(context ->
            assertThat(UnsharedCaches.in(context.getBeanFactory())).containsExactly("prices"));
    caching
        .withPropertyValues(ENABLED)
        .run(context -> assertThat(UnsharedCaches.in(context.getBeanFactory())).isEmpty());
  }
}
