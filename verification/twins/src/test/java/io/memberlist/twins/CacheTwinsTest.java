package io.memberlist.twins;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.twins.runner.Allowed;
import io.memberlist.twins.runner.Database;
import io.memberlist.twins.runner.Journal;
import io.memberlist.twins.runner.Phase;
import io.memberlist.twins.runner.Program;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Programs whose caches hold copies of their database. */
@Tag("long")
class CacheTwinsTest {

  static <T> Program<T> caching(Class<T> bean, Class<?>... others) {
    return Program.of(bean, others).set("memberlist.cache-eviction.enabled=true");
  }

  @EnableCaching
  static class Prices {
    @Autowired Database database;

    @Cacheable("prices")
    String of(String sku) {
      return database.get(sku);
    }

    @CacheEvict(cacheNames = "prices", key = "#sku")
    void change(String sku, int price) {
      database.put(sku, price);
    }

    @CachePut(cacheNames = "prices", key = "#sku")
    String replace(String sku, int price) {
      database.put(sku, price);
      return String.valueOf(price);
    }
  }

  private static Program<Prices> prices(Class<?>... others) {
    return caching(Prices.class, others)
        .act((prices, round) -> prices.change("tea", round))
        .read(prices -> prices.of("tea"));
  }

  @Test
  void cacheableWithCacheEvict() {
    prices().compare();
  }

  @Test
  void cachePutInSpringsMaps() {
    prices()
        .set("spring.cache.type=simple")
        .act((prices, round) -> prices.replace("tea", round))
        .compare();
  }

  @EnableCaching
  static class Profiles {
    @Autowired Database database;
    @Autowired CacheManager caches;

    String of(String user) {
      var profile = caches.getCache("profiles").get(user, String.class);
      if (profile == null) {
        profile = database.get(user);
        caches.getCache("profiles").put(user, profile);
      }
      return profile;
    }

    void edit(int version) {
      database.put("ann", version);
      caches.getCache("profiles").evict("ann");
    }
  }

  @Test
  void aCacheThatIsFilledByHandAfterAMiss() {
    caching(Profiles.class).act(Profiles::edit).read(profiles -> profiles.of("ann")).compare();
  }

  @EnableCaching
  static class Reports {
    @Autowired Database database;
    @Autowired CacheManager caches;

    @Cacheable("reports")
    String report() {
      return database.get("report");
    }

    void clearAll(int version) {
      database.put("report", version);
      caches.getCacheNames().forEach(name -> caches.getCache(name).clear());
    }
  }

  @Test
  void anAdministratorClearsAllCaches() {
    caching(Reports.class).act(Reports::clearAll).read(Reports::report).compare();
  }

  @EnableCaching
  @EnableScheduling
  static class Rates {
    @Autowired Database database;
    @Autowired CacheManager caches;
    @Autowired MemberlistCoordinator coordinator;

    @Cacheable("rates")
    public String of(String currency) {
      return database.get(currency);
    }

    public void announce(int rate) {
      database.put("announced", rate);
    }

    @Scheduled(cron = "@hourly")
    public void fetch() {
      if (coordinator.isCoordinator()) {
        database.put("NZD", database.get("announced"));
        caches.getCache("rates").clear();
        caches.getCache("rates").put("NZD", database.get("NZD"));
      }
    }
  }

  @Test
  void theCoordinatorClearsAndWarmsACache() {
    caching(Rates.class).act(Rates::announce).read(rates -> rates.of("NZD")).compare();
  }

  /**
   * Returns a new decorator for each call, as Sentry's manager does, and journals its evictions.
   */
  static class Tracing {
    @Bean
    CacheManager cacheManager(Journal journal) {
      var caffeine = new CaffeineCacheManager();
      return new CacheManager() {
        /** Keeps the outcome independent of the garbage collector. */
        private final List<Cache> returned = new CopyOnWriteArrayList<>();

        @Override
        public Cache getCache(String name) {
          returned.add(new Traced(caffeine.getCache(name), journal));
          return returned.getLast();
        }

        @Override
        public Collection<String> getCacheNames() {
          return caffeine.getCacheNames();
        }
      };
    }
  }

  static class Traced implements Cache {
    private final Cache cache;
    private final Journal journal;

    Traced(Cache cache, Journal journal) {
      this.cache = cache;
      this.journal = journal;
    }

    @Override
    public void evict(Object key) {
      journal.heard("evict " + key);
      cache.evict(key);
    }

    @Override
    public String getName() {
      return cache.getName();
    }

    @Override
    public Object getNativeCache() {
      return cache.getNativeCache();
    }

    @Override
    public ValueWrapper get(Object key) {
      return cache.get(key);
    }

    @Override
    public <T> T get(Object key, Class<T> type) {
      return cache.get(key, type);
    }

    @Override
    public <T> T get(Object key, Callable<T> loader) {
      return cache.get(key, loader);
    }

    @Override
    public void put(Object key, Object value) {
      cache.put(key, value);
    }

    @Override
    public void clear() {
      cache.clear();
    }
  }

  @Test
  void aTracedCacheThatIsListedIsEvictedOnceOnEachInstance() {
    prices(Tracing.class).set("memberlist.cache-eviction.caches=prices").compare();
  }

  @Test
  void aTracedManagerThatIsDeclaredLocal() {
    prices(Tracing.class).set("memberlist.cache-eviction.local-managers=cacheManager").compare();
  }

  /** Its next eviction can be made to meet a full heap. */
  static class Heap {
    final AtomicBoolean full = new AtomicBoolean();

    @Bean
    CacheManager cacheManager() {
      var store =
          new ConcurrentHashMap<Object, Object>() {
            @Override
            public Object remove(Object key) {
              if (full.getAndSet(false)) {
                throw new OutOfMemoryError("Java heap space");
              }
              return super.remove(key);
            }
          };
      var manager = new SimpleCacheManager();
      manager.setCaches(List.of(new ConcurrentMapCache("prices", store, true)));
      return manager;
    }
  }

  static class PricesOnASmallHeap extends Prices {
    @Autowired Heap heap;

    void fillHeap() {
      heap.full.set(true);
    }
  }

  @Test
  void anEvictionThatMeetsAFullHeap() {
    caching(PricesOnASmallHeap.class, Heap.class)
        .set("memberlist.cache-eviction.caches=prices")
        .act((prices, round) -> prices.change("tea", round))
        .read(prices -> prices.of("tea"))
        .suffer(Phase.CALM, PricesOnASmallHeap::fillHeap)
        .allow(Allowed.ERROR_CLEARS_COPIES)
        .compare();
  }

  static class JCaches {
    @Bean
    javax.cache.CacheManager jcache() {
      var manager = new CaffeineCachingProvider().getCacheManager();
      Stream.of("prices", "profiles")
          .forEach(it -> manager.createCache(it, new MutableConfiguration<>()));
      return manager;
    }

    @Bean
    CacheManager cacheManager(javax.cache.CacheManager jcache) {
      return new JCacheCacheManager(jcache);
    }
  }

  static class CacheStatistics {
    @Autowired private javax.cache.CacheManager jcache;

    boolean has(String user) {
      return jcache.getCache("profiles").containsKey(user);
    }
  }

  @Test
  void aBeanThatOnlyReadsThroughJCache() {
    caching(Profiles.class, JCaches.class, CacheStatistics.class)
        .act(Profiles::edit)
        .read(profiles -> profiles.of("ann"))
        .compare();
  }

  @EnableCaching
  static class Roles {
    @Autowired private Database database;
    @Autowired private javax.cache.CacheManager jcache;

    @Cacheable({"prices", "profiles"})
    String of(String user) {
      return database.get(user);
    }

    void revoke(int version) {
      database.put("ann", version);
      jcache.getCacheNames().forEach(name -> jcache.getCache(name).remove("ann"));
    }
  }

  @Test
  void aBeanThatRemovesThroughJCacheIsRefusedOrFresh() {
    caching(Roles.class, JCaches.class)
        .act(Roles::revoke)
        .read(roles -> roles.of("ann"))
        .allow(Allowed.CACHE_IS_REFUSED)
        .compare();
  }
}
