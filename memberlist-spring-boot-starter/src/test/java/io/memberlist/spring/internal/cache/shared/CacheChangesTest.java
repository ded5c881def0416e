package io.memberlist.spring.internal.cache.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.Evictions;
import io.memberlist.spring.internal.cache.NoDatabase;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.annotation.RequestScope;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Every way in which Spring changes a cached value sends one eviction, and nothing else does. */
@ExtendWith(OutputCaptureExtension.class)
class CacheChangesTest {

  private static final Eviction TEA = Evictions.ofText("prices", "tea");
  private static final Eviction ALL = new Eviction("prices", null);
  private static final List<Object> sent = new ArrayList<>();
  private static final Cache unmanaged = new ConcurrentMapCache("prices");

  private static AnnotationConfigApplicationContext context;
  private static Prices prices;
  private static String startLog;

  private record Sku(String name, DayOfWeek day) {}

  @Configuration
  @EnableCaching
  static class Caches {
    @Bean
    CaffeineCacheManager caffeine() {
      var manager = new CaffeineCacheManager();
      manager.setAsyncCacheMode(true);
      return manager;
    }

    @Bean
    @Primary
    CacheManager transactional() {
      return new TransactionAwareCacheManagerProxy(caffeine());
    }

    @Bean
    ConcurrentMapCacheManager maps() {
      return new ConcurrentMapCacheManager("prices");
    }

    @Bean
    CacheManager composite() {
      return new CompositeCacheManager(maps());
    }

    @Bean
    CacheManager closed() {
      return new FinalManager(new FinalCache());
    }

    @Bean
    static CacheManager early() {
      return new ConcurrentMapCacheManager();
    }

    /** Makes Spring create a manager together with the post-processors. */
    @Bean
    static BeanPostProcessor security(@Qualifier("early") CacheManager early) {
      return new BeanPostProcessor() {};
    }

    /** Cannot be asked for its caches outside a request. */
    @Bean
    @RequestScope
    CacheManager perRequest() {
      return new ConcurrentMapCacheManager();
    }

    @Bean
    CacheResolver own() {
      return invocation -> List.of(unmanaged);
    }

    @Bean
    Cache single() {
      return new ConcurrentMapCache("prices");
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  private static final class FinalCache extends ConcurrentMapCache {
    FinalCache() {
      super("prices");
    }
  }

  private record FinalManager(Cache cache) implements CacheManager {
    @Override
    public Cache getCache(String name) {
      return cache;
    }

    @Override
    public Collection<String> getCacheNames() {
      return List.of();
    }
  }

  static class Prices {
    @Cacheable("stock")
    public void namesTheStock() {}

    @CacheRemoveAll(cacheName = "taxes")
    public void namesTheTaxes() {}

    @Cacheable("prices")
    public String read(String sku) {
      return "price";
    }

    @Cacheable(cacheNames = "prices", cacheResolver = "own")
    public String readResolved(String sku) {
      return "price";
    }

    @CacheEvict("prices")
    public void evict(String sku) {}

    @CacheEvict(cacheNames = "prices", beforeInvocation = true)
    public void evictBefore(String sku) {}

    @CacheEvict(cacheNames = "prices", cacheResolver = "own")
    public void evictResolved(String sku) {}

    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void evictAll() {}

    @CacheEvict(cacheNames = "prices", key = "'tea'")
    public CompletableFuture<String> evictLater(CompletableFuture<String> result) {
      return result;
    }

    @CacheEvict("prices")
    public Mono<String> evictMono(String sku) {
      return Mono.just("price");
    }

    @CachePut("prices")
    public String put(String sku) {
      return "price";
    }

    @CachePut(cacheNames = "prices", cacheManager = "composite", unless = "#sku == 'no'")
    public String putInManager(String sku) {
      return "put in manager";
    }

    @CachePut(cacheNames = "prices", cacheResolver = "own")
    public String putResolved(String sku) {
      return "price";
    }

    @CachePut(cacheNames = "prices", key = "'tea'")
    public CompletableFuture<String> putLater(CompletableFuture<String> result) {
      return result;
    }

    @CachePut("prices")
    public Flux<String> putFlux(String sku) {
      return Flux.just("price");
    }

    @CacheResult(cacheName = "prices")
    public String jcacheRead(String sku) {
      return "price";
    }

    @CacheResult(cacheName = "prices", skipGet = true)
    public String jcacheRefresh(String sku) {
      return "price";
    }

    @CacheEvict(cacheNames = "prices", cacheManager = "early", condition = "#sku == 'tea'")
    public void evictInEarlyManager(String sku) {}

    @CacheEvict(
        cacheNames = "prices",
        cacheManager = "early",
        allEntries = true,
        beforeInvocation = true)
    public void clearEarlyManagerAndFail() {
      throw new IllegalStateException();
    }

    @javax.cache.annotation.CachePut(cacheName = "prices")
    public void jcachePut(String sku, @CacheValue String price) {}

    @CacheRemove(cacheName = "prices")
    public void jcacheRemove(String sku) {}

    @CacheRemoveAll(cacheName = "prices")
    public void jcacheRemoveAll() {}
  }

  @BeforeAll
  static void start(CapturedOutput output) {
    context = new AnnotationConfigApplicationContext();
    context
        .getBeanFactory()
        .registerScope("request", new org.springframework.web.context.request.RequestScope());
    Evictions.share(context, Set.of(" prices ", "stock, stokc,taxes,"), sent);
    context.register(Caches.class);
    context.refresh();
    prices = context.getBean(Prices.class);
    startLog = output.getAll();
    assertThat(manager("caffeine").getCacheNames()).as("created by the check").isEmpty();
  }

  @AfterAll
  static void end() {
    context.close();
  }

  @BeforeEach
  void empty() {
    receive(ALL);
    sent.clear();
  }

  private static CacheManager manager(String name) {
    return context.getBean(name, CacheManager.class);
  }

  private static List<Cache> everyCache() {
    var all = new ArrayList<Cache>(List.of(context.getBean(Cache.class)));
    for (var name : List.of("caffeine", "transactional", "maps", "composite", "closed")) {
      all.add(manager(name).getCache("prices"));
    }
    return all;
  }

  private static void receive(Eviction eviction) {
    Evictions.receive(context, eviction);
  }

  private static List<Object> sentBy(Runnable change) {
    sent.clear();
    change.run();
    return List.copyOf(sent);
  }

  @Test
  void everyAnnotationThatChangesAnEntrySendsItsKeyOnce() {
    List<Consumer<String>> changes =
        List.of(
            prices::evict,
            prices::evictBefore,
            prices::evictResolved,
            sku -> prices.evictMono(sku).block(),
            prices::put,
            prices::putInManager,
            prices::putResolved,
            sku -> prices.putFlux(sku).blockLast(),
            sku -> prices.jcachePut(sku, "price"),
            prices::jcacheRefresh,
            prices::evictInEarlyManager,
            prices::jcacheRemove);

    for (var change : changes) {
      assertThat(sentBy(() -> change.accept("tea")))
          .as("change %d", changes.indexOf(change))
          .containsExactly(TEA);
    }
    assertThat(sentBy(prices::evictAll)).containsExactly(ALL);
    assertThat(sentBy(prices::jcacheRemoveAll)).containsExactly(ALL);
    assertThat(manager("maps").getCache("prices").get("tea").get()).isEqualTo("put in manager");
  }

  @Test
  void annotationsThatNameAManagerKeepTheirSettings() {
    prices.evictInEarlyManager("rum");
    assertThatIllegalStateException().isThrownBy(prices::clearEarlyManagerAndFail);

    assertThat(sent).containsExactly(ALL);
  }

  @Test
  void aFutureSendsWhenItCompletes() {
    var result = new CompletableFuture<String>();
    prices.evictLater(result);
    prices.putLater(result);
    assertThat(sent).isEmpty();

    assertThat(sentBy(() -> result.complete("price"))).containsExactly(TEA, TEA);
  }

  @Test
  void storingAfterAMissSendsNothing() {
    prices.read("tea");
    prices.readResolved("tea");
    prices.jcacheRead("rum");
    prices.putInManager("no");
    for (var cache : everyCache()) {
      if (cache.get("gin") == null) {
        cache.put("gin", "price");
      }
    }
    manager("caffeine").getCache("unshared").evict("tea");

    assertThat(sent).isEmpty();
  }

  @Test
  void directCallsSendOnceThroughAnyManager() {
    for (var cache : everyCache()) {
      assertThat(sentBy(() -> cache.evict("tea"))).containsExactly(TEA);
      assertThat(sentBy(() -> cache.evictIfPresent("tea"))).containsExactly(TEA);
      assertThat(sentBy(cache::clear)).containsExactly(ALL);
      assertThat(sentBy(cache::invalidate)).containsExactly(ALL);
    }
  }

  @Test
  void resettingAManagerOrRemovingACacheClearsElsewhere() {
    var reset = ReflectionUtils.findMethod(CacheManager.class, "resetCaches"); // since Spring 7
    if (reset != null) {
      assertThat(sentBy(() -> ReflectionUtils.invokeMethod(reset, manager("composite"))))
          .containsOnlyOnce(ALL);
    }
    var caffeine = context.getBean(CaffeineCacheManager.class);
    assertThat(sentBy(() -> caffeine.removeCache("prices"))).containsExactly(ALL);
  }

  @Test
  void aTransactionAwareManagerSendsOnceAfterTheCommitAndNotAfterARollback() {
    var transaction = new TransactionTemplate(new NoDatabase());
    transaction.executeWithoutResult(status -> {
      prices.evict("rum");
      status.setRollbackOnly();
    });
    transaction.executeWithoutResult(status -> {
      prices.evict("tea");
      assertThat(sent).isEmpty();
    });

    assertThat(sent).containsExactly(TEA);
  }

  @Test
  void aTransactionWhoseOutcomeIsUnknownSends() {
    var transaction = new TransactionTemplate(new NoDatabase());
    transaction.executeWithoutResult(status -> {
      prices.evict("tea");
      TransactionSynchronizationUtils.invokeAfterCompletion(
          TransactionSynchronizationManager.getSynchronizations(),
          TransactionSynchronization.STATUS_UNKNOWN);
      assertThat(sent).containsExactly(TEA);
    });
  }

  @Test
  void aReceivedEvictionReachesEveryCacheAndIsNotSentOn() {
    prices.readResolved("tea");
    everyCache().forEach(cache -> cache.putIfAbsent("tea", "price"));
    everyCache().forEach(cache -> cache.putIfAbsent("rum", "price"));

    receive(TEA);

    assertThat(unmanaged.get("tea")).isNull();
    assertThat(everyCache())
        .allMatch(cache -> cache.get("tea") == null && cache.get("rum") != null);
    assertThat(sent).isEmpty();
  }

  @Test
  void aKeyOfAnUnseenClassIsFoundInTheNativeCache() {
    var key = new SimpleKey(new Sku("tea", DayOfWeek.MONDAY), 1);
    var eviction = new ArrayList<Eviction>();
    var sender = new SharedCaches(Set.of("prices"), Set.of(), (change, _) -> eviction.add(change));
    ((Cache) sender.intercept(new ConcurrentMapCache("prices"), "bean")).evict(key);
    var store = ((CaffeineCache) manager("caffeine").getCache("prices")).getNativeCache();
    store.put(key, "price");
    store.put("rum", "price");

    receive(eviction.get(0));

    assertThat(store.asMap()).containsOnlyKeys("rum");
  }

  @Test
  void aKeyThatCannotBeSentOrReadMeansTheWholeCache(CapturedOutput output) {
    var cache = manager("maps").getCache("prices");
    assertThat(sentBy(() -> cache.evict(new StringBuilder()))).containsExactly(ALL);
    assertThat(output).contains("A key of type java.lang.StringBuilder cannot be sent");

    for (var type : List.of("int", "java.lang.Runtime")) {
      cache.put("rum", "price");
      receive(new Eviction("prices", new KeyText(type, "no number")));
      assertThat(cache.get("rum")).isNull();
    }
  }

  @Test
  void managersAndCachesKeepTheirClasses() {
    var caffeine = context.getBean(CaffeineCacheManager.class);
    var cache = (CaffeineCache) caffeine.getCache("prices");
    cache.put("cocoa", "price");

    assertThat(cache.getName()).isEqualTo("prices");
    assertThat(cache.getAsyncCache().asMap()).containsKey("cocoa");
    assertThat(caffeine.getCache("prices")).isSameAs(cache).isEqualTo(cache);
    assertThat(context.getBean("maps", ConcurrentMapCacheManager.class).getCache("prices"))
        .isInstanceOf(ConcurrentMapCache.class);
    assertThat(manager("closed").getCache("prices")).isInstanceOf(ConcurrentMapCache.class);
  }

  @Test
  void onlyANameThatNothingUsesIsReportedAlthoughAManagerWouldCreateIt() {
    assertThat(startLog)
        .containsOnlyOnce("Unknown cache")
        .contains("Unknown cache 'stokc'", "[prices, stock, taxes]");
  }
}
