package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.channel.Gap;
import io.memberlist.spring.cluster.CacheClearedEvent;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.annotation.CacheRemove;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** What an application sees that has both shared caches and listeners. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class CachesWithEventsTest {

  @ClusterEvent("repriced")
  record Repriced(String sku) {}

  record Committed(String sku) {}

  /** Notes its evictions, and makes them when it is allowed to. */
  static final class Prices extends ConcurrentMapCache {
    final List<String> history = new CopyOnWriteArrayList<>();
    volatile CompletableFuture<Void> allowed = CompletableFuture.completedFuture(null);

    Prices() {
      super("prices");
    }

    @Override
    public void evict(Object key) {
      allowed.join();
      super.evict(key);
      history.add("evicted " + key);
    }
  }

  @SuppressWarnings("serial")
  static class NoDatabase extends AbstractPlatformTransactionManager {
    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }

  /** Has no synchronization, like the managers of Kafka, RabbitMQ and JMS. */
  @SuppressWarnings("serial")
  static final class Broker extends NoDatabase {
    private boolean open;

    Broker() {
      setTransactionSynchronization(SYNCHRONIZATION_NEVER);
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
      return open;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
      open = true;
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
      open = false;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Shop {
    final Prices prices = new Prices();
    final List<CacheClearedEvent> cleared = new CopyOnWriteArrayList<>();
    volatile Runnable reload = () -> {};

    @Bean
    CacheManager cacheManager() {
      var manager = new SimpleCacheManager();
      manager.setCaches(
          List.of(prices, new ConcurrentMapCache("stock"), new ConcurrentMapCache("logins")));
      return manager;
    }

    @Bean
    Broker broker() {
      return new Broker();
    }

    @Bean
    @Primary
    PlatformTransactionManager transactionManager() {
      return new NoDatabase();
    }

    @EventListener
    void on(Repriced event) {
      prices.history.add("heard " + event.sku());
    }

    @EventListener
    void on(CacheClearedEvent event) {
      cleared.add(event);
      reload.run();
    }
  }

  static class Changes {
    @Autowired ClusterEventPublisher publisher;
    @Autowired ApplicationEventPublisher local;

    @Transactional
    @CacheEvict("prices")
    public void change(String sku) {
      publisher.publish(new Repriced(sku));
    }

    @Transactional
    @CacheRemove(cacheName = "prices")
    public void remove(String sku) {
      publisher.publish(new Repriced(sku));
    }

    @Transactional("broker")
    @CacheEvict("prices")
    public void consume(String sku) {
      publisher.publish(new Repriced(sku));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    @CacheEvict("prices")
    public void changeApart(String sku) {
      publisher.publish(new Repriced(sku));
    }

    @Transactional
    @CachePut("prices")
    public int replace(String sku) {
      local.publishEvent(new Committed(sku));
      return 1;
    }

    @TransactionalEventListener
    public void on(Committed event) {
      publisher.publish(new Repriced(event.sku()));
    }

    @Transactional(noRollbackFor = IllegalStateException.class)
    @CacheEvict("prices")
    public void commitAndFail(String sku) {
      publisher.publish(new Repriced(sku));
      throw new IllegalStateException("too late");
    }

    @CacheEvict(cacheNames = "prices", key = "'all'")
    public void importAll(Runnable rows) {
      rows.run();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching(order = 1)
  @EnableTransactionManagement(order = 2)
  static class CommitsFirst {}

  @Configuration(proxyBeanMethods = false)
  @EnableCaching(order = 2)
  @EnableTransactionManagement(order = 1)
  static class EvictsFirst {}

  private static TestApplication start(Class<?> order, String name, String... more) {
    var all = new ArrayList<>(List.of(more));
    all.add("memberlist.name=" + name);
    all.add("memberlist.cache-eviction.enabled=true");
    return TestApplication.startWithoutWeb(
        List.of(order, Shop.class, Changes.class), all.toArray(String[]::new));
  }

  private static TestApplication join(TestApplication first, String exclude) {
    var second =
        start(
            CommitsFirst.class,
            "b",
            "memberlist.join.seeds=" + first.seed(),
            "memberlist.cache-eviction.exclude=" + exclude);
    await().until(() -> first.memberlist().numMembers() == 2);
    return second;
  }

  private static Shop shop(TestApplication instance) {
    return instance.context().getBean(Shop.class);
  }

  private static Cache cache(TestApplication instance, String name) {
    return instance.context().getBean(CacheManager.class).getCache(name);
  }

  private static double timeouts(TestApplication instance) {
    var meters = instance.context().getBean(MeterRegistry.class);
    return meters.get("memberlist.cache.wait.timeouts").functionCounter().count();
  }

  /** The receiver cannot evict, so only an event that names the eviction runs out of time. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(classes = {CommitsFirst.class, EvictsFirst.class})
  void theEventOfATransactionWaitsForItsMethodsEviction(Class<?> order, CapturedOutput output) {
    try (var a = start(order, "a");
        var b = join(a, "")) {
      var changes = a.context().getBean(Changes.class);
      var prices = shop(b).prices;
      for (var sku : List.of("tea", "rum", "jcache", "broker")) {
        prices.allowed = new CompletableFuture<>();
        double before = timeouts(b);
        try {
          switch (sku) {
            case "tea" -> changes.change(sku);
            case "rum" -> changes.replace(sku);
            case "jcache" -> changes.remove(sku);
            default -> changes.consume(sku);
          }

          await().until(() -> prices.history.contains("heard " + sku));
          assertThat(timeouts(b)).as(sku).isEqualTo(before + 1);
        } finally {
          prices.allowed.complete(null);
        }
        await().until(() -> prices.history.contains("evicted " + sku));
      }
      assertThat(output).containsOnlyOnce("A cluster event of a was delivered before");
    }
  }

  @Test
  void anInnerTransactionsEvictionPrecedesItsEventAndFollowsTheOuterCommit() {
    try (var a = start(CommitsFirst.class, "a");
        var b = join(a, "")) {
      var history = shop(b).prices.history;

      new TransactionTemplate(new NoDatabase())
          .executeWithoutResult(status -> {
            a.context().getBean(Changes.class).changeApart("tea");
            await().until(() -> history.contains("heard tea"));
          });

      await().until(() -> history.size() == 3);
      assertThat(history).containsExactly("evicted tea", "heard tea", "evicted tea");
    }
  }

  @Test
  void anEvictingMethodHoldsOnlyItsOwnTransactionsEventsAndNeverLosesThem() {
    try (var alone = start(CommitsFirst.class, "alone")) {
      var changes = alone.context().getBean(Changes.class);
      var publisher = alone.context().getBean(ClusterEventPublisher.class);
      var history = shop(alone).prices.history;

      changes.importAll(() -> {
        new TransactionTemplate(new NoDatabase())
            .executeWithoutResult(status -> publisher.publish(new Repriced("row")));
        await().until(() -> history.contains("heard row"));
      });
      assertThatThrownBy(() -> changes.commitAndFail("gin")).hasMessage("too late");

      await().until(() -> history.contains("heard gin"));
      assertThat(history).containsExactly("heard row", "evicted all", "heard gin");
    }
  }

  @Test
  void aClearIsAnnouncedOffTheEvictionsThreadAndSparesExcludedCaches(CapturedOutput output) {
    var reloaded = new CompletableFuture<Void>();
    try (var a = start(CommitsFirst.class, "a");
        var b = join(a, "logins")) {
      List.of("prices", "logins").forEach(name -> cache(b, name).put("ann", 1));
      var wasEmpty = new CompletableFuture<Boolean>();
      shop(b).reload =
          () -> {
            wasEmpty.complete(cache(b, "prices").get("ann") == null);
            reloaded.join();
            throw new IllegalStateException("the database is away");
          };
      b.memberlist().shutdown();
      b.memberlist().start();
      b.memberlist().join(List.of(a.seed()));
      await().until(wasEmpty::isDone);

      cache(a, "logins").evict("ann");
      cache(a, "logins").clear();
      a.context().getBean(Changes.class).change("tea");
      cache(b, "logins").evict("bob");

      await().until(() -> shop(b).prices.history.contains("heard tea"));
      reloaded.complete(null);
      await().until(() -> shop(b).cleared.size() >= 2);
      assertThat(wasEmpty).isCompletedWithValue(true);
      assertThat(shop(b).cleared.subList(0, 2))
          .allMatch(event -> event.getCause() == Gap.Cause.RESTARTED)
          .extracting(CacheClearedEvent::getCacheName)
          .containsExactly("prices", "stock");
      assertThat(cache(b, "logins").get("ann")).isNotNull();
      var counts = b.context().getBean(ClusterEvents.class).counts();
      assertThat(counts.get(ClusterEventCounts.Outcome.PUBLISHED)).as("evictions sent").isZero();
      assertThat(output)
          .contains("Cleared caches 'prices', 'stock', which")
          .doesNotContain("this one ignores them");
    } finally {
      reloaded.complete(null);
    }
  }
}
