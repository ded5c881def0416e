package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.cache.CachesWithEventsTest.Repriced;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.test.ReactiveDatabase;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The cluster events of a reactive transaction follow its evictions. */
@Tag("boot")
@Tag("sockets")
class ReactiveOrderTest {

  private static TestApplication a;
  private static TestApplication b;
  private static Changes changes;
  private static List<String> heard;

  @Configuration(proxyBeanMethods = false)
  @EnableCaching(order = 1)
  @EnableTransactionManagement(order = 2)
  static class Shop {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile Runnable beforeEviction = () -> {};
    final ConcurrentMapCache prices =
        new ConcurrentMapCache("prices") {
          @Override
          public void evict(Object key) {
            beforeEviction.run();
            super.evict(key);
          }
        };

    @Bean
    CacheManager cacheManager() {
      var manager = new SimpleCacheManager();
      manager.setCaches(List.of(prices));
      return manager;
    }

    @Bean
    ReactiveDatabase database() {
      return ReactiveDatabase.immediate();
    }

    @EventListener
    void on(Repriced event) {
      heard.add(event.sku() + (prices.get(event.sku()) == null ? "" : " is stale"));
    }
  }

  static class Changes {
    @Transactional
    @CacheEvict(cacheNames = "prices", key = "#p0")
    public Mono<?> mono(String sku, Mono<?> work) {
      return work;
    }

    @Transactional
    @CacheEvict(cacheNames = "prices", key = "#p0")
    public Flux<?> flux(String sku, Mono<?> work) {
      return work.flux();
    }

    @Transactional(noRollbackFor = ArithmeticException.class)
    @CacheEvict(cacheNames = "prices", key = "#p0")
    public Mono<?> commitAndFail(String sku, Mono<?> work) {
      return work.then(Mono.error(new ArithmeticException()));
    }

    @CacheEvict(cacheNames = "prices", key = "'all'")
    public Mono<?> importAll(Mono<?> rows) {
      return rows;
    }
  }

  private static TestApplication start(String setting) {
    return TestApplication.startWithoutWeb(
        List.of(Shop.class, Changes.class), "memberlist.cache-eviction.enabled=true", setting);
  }

  @BeforeAll
  static void start() {
    a = start("memberlist.name=a");
    b = start("memberlist.join.seeds=" + a.seed());
    await().until(() -> a.memberlist().numMembers() == 2);
    changes = a.context().getBean(Changes.class);
    heard = shop(b).heard;
  }

  @AfterAll
  static void end() {
    b.close();
    a.close();
  }

  @BeforeEach
  void forget() {
    heard.clear();
    shop(a).beforeEviction = () -> {};
  }

  private static Shop shop(TestApplication instance) {
    return instance.context().getBean(Shop.class);
  }

  private static Mono<String> publish(String sku) {
    return a.context().getBean(ReactiveClusterEventPublisher.class).publish(new Repriced(sku));
  }

  private static Mono<?> transaction(Mono<?> work) {
    return TransactionalOperator.create(a.context().getBean(ReactiveDatabase.class))
        .transactional(work);
  }

  private static Mono<?> afterCompletion(Runnable callback) {
    var synchronization =
        new TransactionSynchronization() {
          @Override
          public Mono<Void> afterCompletion(int status) {
            return Mono.fromRunnable(callback);
          }
        };
    return TransactionSynchronizationManager.forCurrentTransaction()
        .doOnNext(current -> current.registerSynchronization(synchronization));
  }

  private static void awaitEvents(int count) {
    await().until(() -> heard.size() >= count);
  }

  @Test
  void aValueThatWasReloadedBeforeTheCommitIsGoneWhenTheEventArrives() {
    var theirs = shop(b).prices;
    Runnable evict =
        () -> {
          theirs.put("tea", "old");
          a.context().getBean(CacheManager.class).getCache("prices").evict("tea");
          await().until(() -> theirs.get("tea") == null);
          theirs.put("tea", "old");
        };

    transaction(
            publish("tea")
                .then(Mono.fromRunnable(evict))
                .then(afterCompletion(() -> awaitEvents(1))))
        .block();

    assertThat(heard).containsExactly("tea");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mono", "flux"})
  void theEventWaitsForTheAnnotationOfItsTransactionalMethod(String sku) {
    var counts = a.context().getBean(ClusterEvents.class).counts();
    var sent = new CopyOnWriteArrayList<Long>();
    Runnable count = () -> sent.add(counts.get(Outcome.PUBLISHED));
    shop(a).beforeEviction = count;
    shop(b).prices.put(sku, "old");
    var work = publish(sku).doOnNext(id -> count.run());

    Flux.from(sku.equals("mono") ? changes.mono(sku, work) : changes.flux(sku, work)).blockLast();
    publish("later").block();
    awaitEvents(2);

    assertThat(sent).as("sent before the commit, and before the eviction").hasSize(2);
    assertThat(sent.get(1)).isEqualTo(sent.get(0));
    assertThat(heard).containsExactly(sku, "later");
  }

  @Test
  void anEvictingMethodLosesNoCommittedEventAndSendsNoOther() {
    var undone = publish("undone").then(Mono.error(new ArithmeticException()));

    assertThatThrownBy(changes.mono("gin", undone)::block).isInstanceOf(ArithmeticException.class);
    assertThatThrownBy(changes.commitAndFail("gin", publish("failed"))::block)
        .isInstanceOf(ArithmeticException.class);
    changes.mono("gin", publish("kept")).block();
    awaitEvents(2);

    assertThat(heard).containsExactly("failed", "kept");
  }

  @Test
  void aCallerThatCancelsAfterTheCommitLosesNoEvent() {
    var caller = new BaseSubscriber<Object>() {};
    shop(a).beforeEviction = caller::cancel;

    changes.mono("gin", publish("kept")).subscribe(caller);
    awaitEvents(1);

    assertThat(heard).containsExactly("kept");
  }

  @Test
  void itDoesNotHoldTheEventsOfOtherTransactions() {
    changes
        .importAll(transaction(publish("row")).then(Mono.fromRunnable(() -> awaitEvents(1))))
        .block();

    assertThat(heard).containsExactly("row");
  }

  @Test
  void itAlsoWaitsIfTheTransactionHasOtherCallbacks() {
    var counts = a.context().getBean(ClusterEvents.class).counts();
    long before = counts.get(Outcome.PUBLISHED);
    var sentAtEviction = new CopyOnWriteArrayList<Long>();
    shop(a).beforeEviction = () -> sentAtEviction.add(counts.get(Outcome.PUBLISHED));
    shop(b).prices.put("gin", "old");

    changes.mono("gin", publish("gin").then(afterCompletion(() -> {}))).block();
    awaitEvents(1);

    assertThat(sentAtEviction).containsExactly(before);
    assertThat(heard).containsExactly("gin");
  }

  @Test
  void theEventOfAnAfterCommitListenerStaysBehindThoseOfItsTransaction() {
    changes
        .mono("rum", publish("first").then(afterCompletion(() -> publish("second").subscribe())))
        .block();
    awaitEvents(2);

    assertThat(heard).containsExactly("first", "second");
  }
}
