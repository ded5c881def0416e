package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** Caches of an unknown class are refused at startup, until their manager is declared. */
class DecoratorsTest {

  private static final String LOCAL = "memberlist.cache-eviction.local-managers=";

  private final List<Object> evicted = new ArrayList<>();

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistCacheEvictionAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.auto-startup=false", "memberlist.cache-eviction.enabled=true")
          .withUserConfiguration(Caching.class);

  @EnableCaching
  static class Caching {}

  static class Prices {
    @Cacheable("prices")
    public int of(String sku) {
      return 1;
    }
  }

  static class Stock {
    @Cacheable(cacheNames = "stock", cacheManager = "second")
    public int of(String sku) {
      return 1;
    }
  }

  /** Passes each call on, as a decorator for tracing does. */
  class Traced implements Cache {
    private final Cache inner;

    Traced(Cache inner) {
      this.inner = inner;
    }

    @Override
    public String getName() {
      return inner.getName();
    }

    @Override
    public Object getNativeCache() {
      return inner.getNativeCache();
    }

    @Override
    public ValueWrapper get(Object key) {
      return inner.get(key);
    }

    @Override
    public <T> T get(Object key, Class<T> type) {
      return inner.get(key, type);
    }

    @Override
    public <T> T get(Object key, Callable<T> loader) {
      return inner.get(key, loader);
    }

    @Override
    public void put(Object key, Object value) {
      inner.put(key, value);
    }

    @Override
    public void evict(Object key) {
      evicted.add(key);
      inner.evict(key);
    }

    @Override
    public void clear() {
      inner.clear();
    }
  }

  /** Returns a new decorator for each call. */
  class Tracing implements CacheManager {
    private final CacheManager inner;
    private final boolean lists;

    Tracing(CacheManager inner, boolean lists) {
      this.inner = inner;
      this.lists = lists;
    }

    Tracing() {
      this(new CaffeineCacheManager(), true);
    }

    @Override
    public Cache getCache(String name) {
      return new Traced(inner.getCache(name));
    }

    @Override
    public Collection<String> getCacheNames() {
      return lists ? inner.getCacheNames() : List.of();
    }
  }

  private ApplicationContextRunner withDefault(Supplier<CacheManager> manager) {
    return runner.withBean("first", CacheManager.class, manager, bean -> bean.setPrimary(true));
  }

  private static Cache cache(ApplicationContext context, String manager, String name) {
    return context.getBean(manager, CacheManager.class).getCache(name);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void theRefusalComesAtStartupWithTheClassAndTheBean(boolean annotated, boolean lists) {
    var traced = withDefault(() -> new Tracing(new CaffeineCacheManager(), lists));

    (annotated ? traced.withBean(Prices.class) : traced)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll(
                    Traced.class.getName(), "'first'", "cache-eviction.local-managers", "tenant"));
  }

  @Test
  void alsoForAManagerThatAnAnnotationNames() {
    withDefault(CaffeineCacheManager::new)
        .withBean("second", CacheManager.class, Tracing::new)
        .withBean(Stock.class)
        .run(it -> assertThat(it).getFailure().hasMessageContainingAll("[stock]", "'second'"));
  }

  @Test
  void aManagerWhoseCachesAreExcludedStarts() {
    withDefault(Tracing::new)
        .withPropertyValues("memberlist.cache-eviction.exclude=codes")
        .run(it -> assertThat(cache(it, "first", "codes")).isExactlyInstanceOf(Traced.class));
  }

  @Test
  void theManagersListTheAnnotatedCachesAndNoOther() {
    withDefault(() -> new CaffeineCacheManager() {})
        .withBean("second", CacheManager.class, ConcurrentMapCacheManager::new)
        .withBean(Stock.class)
        .run(it -> {
          assertThat(it.getBean("first", CacheManager.class).getCacheNames()).isEmpty();
          assertThat(it.getBean("second", CacheManager.class).getCacheNames())
              .containsOnly("stock");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeclaredManagersCachesAreSharedBesideAllOthers(boolean lists) {
    withDefault(() -> new Tracing(new CaffeineCacheManager(), lists))
        .withBean("second", CacheManager.class, ConcurrentMapCacheManager::new)
        .withPropertyValues(LOCAL + "first")
        .run(context -> {
          var all = List.of(cache(context, "first", "users"), cache(context, "second", "stock"));
          for (var cache : all) {
            cache.put("tea", 1);
            cache.put("rum", 1);
            cache.evict("gin");

            Evictions.receive(context, Evictions.ofText(cache.getName(), "tea"));

            assertThat(Stream.of("tea", "rum").filter(it -> cache.get(it) != null))
                .containsExactly("rum");
          }
          var counts = context.getBean(ClusterEvents.class).counts();
          assertThat(counts.get(ClusterEventCounts.Outcome.PUBLISHED)).isEqualTo(2);
        });
  }

  @Test
  void aDecoratorThatItsManagerKeepsForATenantGetsEvictionsAfterAnotherWasUsed() {
    var tenant = new AtomicReference<>("none");
    var decorators = new ConcurrentHashMap<String, Cache>();
    withDefault(() ->
            new Tracing() {
              @Override
              public Cache getCache(String name) {
                return decorators.computeIfAbsent(tenant.get() + name, _ -> super.getCache(name));
              }
            })
        .withPropertyValues(LOCAL + "first")
        .run(context -> {
          for (var each : List.of("acme", "beta", "gamma")) {
            tenant.set(each);
            cache(context, "first", "users").get("ann");
          }

          Evictions.receive(context, Evictions.ofText("users", "ann"));

          assertThat(evicted).hasSize(3);
        });
  }

  static class EarlyUser {
    @Bean({"traced", "alias"})
    @Primary
    CacheManager traced(DecoratorsTest test) {
      return test.new Tracing();
    }

    @Bean
    Supplier<Cache> users(CacheManager manager) {
      var users = manager.getCache("users");
      return () -> users;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"traced", "alias"})
  void soIsOneThatABeanTakesDuringTheStartup(String name) {
    runner
        .withBean(DecoratorsTest.class, () -> this)
        .withUserConfiguration(EarlyUser.class)
        .withPropertyValues(LOCAL + name)
        .run(context -> {
          ((Cache) context.getBean("users", Supplier.class).get()).evict("ann");

          var counts = context.getBean(ClusterEvents.class).counts();
          assertThat(counts.get(ClusterEventCounts.Outcome.PUBLISHED)).isOne();
        });
  }

  @Test
  void theDeclarationCoversNoOtherManager() {
    withDefault(Tracing::new)
        .withBean("second", CacheManager.class, Tracing::new)
        .withPropertyValues(LOCAL + "first")
        .run(context -> {
          cache(context, "first", "users").put("ann", 1);

          assertThatThrownBy(() -> cache(context, "second", "stock"))
              .hasMessageContaining("'second'");
        });
  }

  @Test
  void oneDecoratorMayWrapALocalCacheAndASharedStoreOfOneName() {
    withDefault(Tracing::new)
        .withBean(
            "remote", CacheManager.class, () -> new Tracing(new ConcurrentMapCacheManager(), true))
        .withPropertyValues(
            LOCAL + "first", "memberlist.cache-eviction.shared-store-managers=remote")
        .run(context -> {
          Stream.of("remote", "first").forEach(it -> cache(context, it, "users").put("ann", 1));

          Evictions.receive(context, new Eviction("users", null));

          assertThat(cache(context, "first", "users").get("ann")).isNull();
          assertThat(cache(context, "remote", "users").get("ann")).isNotNull();
        });
  }

  @ParameterizedTest
  @CsvSource({"frist, '', No CacheManager bean", "first, first, is also in"})
  void aWrongDeclarationFailsTheStart(String local, String shared, String reason) {
    withDefault(CaffeineCacheManager::new)
        .withPropertyValues(
            LOCAL + local, "memberlist.cache-eviction.shared-store-managers=" + shared)
        .run(it ->
            assertThat(it).getFailure().hasMessageContainingAll("local-managers", local, reason));
  }

  @Test
  void theWorkOfAnEvictionDoesNotGrowWithTheHits() {
    withDefault(Tracing::new)
        .withBean("second", CacheManager.class, Tracing::new)
        .withPropertyValues(LOCAL + "first,second")
        .run(context -> {
          var uncollected = new ArrayList<Cache>();
          for (int hit = 0; hit < 1_000; hit++) {
            uncollected.add(cache(context, hit % 2 == 0 ? "first" : "second", "users"));
            uncollected.getLast().put("ann", 1);
          }

          Evictions.receive(context, Evictions.ofText("users", "ann"));

          assertThat(evicted).hasSize(2);
          assertThat(uncollected).allMatch(it -> it.get("ann") == null);
        });
  }
}
