package io.memberlist.libraries;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Once a transaction has ended, another instance is not stale where the calling one is fresh. The
 * other instance reads after each step, so it reloads the old price if an eviction comes too early.
 */
@Tag("boot")
@SpringBootTest(
    classes = EvictionsInTransactionsTest.Shop.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = "memberlist.cache-eviction.enabled=true")
@AutoConfigureMemberlist(peers = 0)
class EvictionsInTransactionsTest {

  private static final String KEY = "tea";

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableCaching
  @Import(Prices.class)
  static class Shop {
    @Bean
    CacheManager cacheManager(@Value("${transaction-aware:false}") boolean aware) {
      var manager = new ConcurrentMapCacheManager("prices");
      return aware ? new TransactionAwareCacheManagerProxy(manager) : manager;
    }
  }

  static class Prices {
    @CacheEvict(cacheNames = "prices", key = "#p0")
    public void evict(String key, Runnable change) {
      change.run();
    }

    @CacheEvict(cacheNames = "prices", key = "#p0", beforeInvocation = true)
    public void evictBefore(String key, Runnable change) {
      change.run();
    }

    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void evictAll(Runnable change) {
      change.run();
    }

    @CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true)
    public void evictAllBefore(Runnable change) {
      change.run();
    }

    @CachePut(cacheNames = "prices", key = "#p0")
    public int put(String key, int price, Runnable change) {
      change.run();
      return price;
    }

    @CacheRemove(cacheName = "prices")
    public void remove(@CacheKey String key, Runnable change) {
      change.run();
    }

    @CacheRemoveAll(cacheName = "prices")
    public void removeAll(Runnable change) {
      change.run();
    }
  }

  /** Where the price is changed. The caller's transaction always has the first manager. */
  enum Store {
    ONE_MANAGER,
    OF_SECOND_MANAGER,
    OF_CALLER_UNDER_SECOND_MANAGER,
    WITHOUT_TRANSACTIONS
  }

  enum Caller {
    HAS_NO_TRANSACTION,
    COMMITS,
    ROLLS_BACK
  }

  /** Spring's advice for caches is usually outside that for transactions, but may be inside. */
  record Case(
      Store store, Caller caller, Propagation propagation, boolean commits, boolean evictsInside) {}

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final JdbcTemplate first = new JdbcTemplate(new DriverManagerDataSource(url));
  private final JdbcTemplate second = new JdbcTemplate(new DriverManagerDataSource(url));
  private final JdbcTemplate outside = new JdbcTemplate(new DriverManagerDataSource(url));
  private final Map<JdbcTemplate, PlatformTransactionManager> managers = new HashMap<>();
  private TestCluster cluster;
  private Cache here;
  private Cache there;
  private int newPrice;

  @BeforeEach
  void createTheTable(TestCluster cluster) {
    this.cluster = cluster;
    outside.execute("create table prices as select 0 price");
  }

  @AfterEach
  void dropTheDatabase() {
    outside.execute("shutdown");
  }

  private static List<Case> cases() {
    var cases = new ArrayList<Case>();
    for (var store : Store.values()) {
      for (var caller : Caller.values()) {
        for (var propagation : Propagation.values()) {
          for (boolean commits : List.of(true, false)) {
            cases.add(new Case(store, caller, propagation, commits, true));
            cases.add(new Case(store, caller, propagation, commits, false));
          }
        }
      }
    }
    return cases;
  }

  private Map<String, Consumer<Runnable>> evictions(Prices prices) {
    var all = new LinkedHashMap<String, Consumer<Runnable>>();
    all.put("@CacheEvict", change -> prices.evict(KEY, change));
    all.put("beforeInvocation", change -> prices.evictBefore(KEY, change));
    all.put("allEntries", prices::evictAll);
    all.put("allEntries and beforeInvocation", prices::evictAllBefore);
    all.put("@CachePut", change -> prices.put(KEY, newPrice, change));
    all.put("@CacheRemove", change -> prices.remove(KEY, change));
    all.put("@CacheRemoveAll", prices::removeAll);
    all.put("evict", afterwards(() -> here.evict(KEY)));
    all.put("evictIfPresent", afterwards(() -> here.evictIfPresent(KEY)));
    all.put("clear", afterwards(here::clear));
    all.put("invalidate", afterwards(here::invalidate));
    return all;
  }

  private static Consumer<Runnable> afterwards(Runnable eviction) {
    return change -> {
      change.run();
      eviction.run();
    };
  }

  @ParameterizedTest(name = "transaction-aware: {0}")
  @ValueSource(booleans = {false, true})
  void anotherInstanceIsFreshWhereTheCallingOneIs(boolean aware, @Autowired CacheManager other) {
    var calling = cluster.startInstance("transaction-aware=" + aware);
    here = calling.bean(CacheManager.class).getCache("prices");
    there = other.getCache("prices");
    for (var database : List.of(first, second)) {
      var manager = new DataSourceTransactionManager(database.getDataSource());
      calling.context().getBeanFactory().initializeBean(manager, "transactionManager");
      managers.put(database, manager);
    }

    assertThat(evictions(calling.bean(Prices.class)))
        .allSatisfy((name, eviction) ->
            assertThat(cases().stream().filter(each -> onlyTheOtherIsStale(each, eviction)))
                .as(name)
                .isEmpty());
    assertThat(cases())
        .as("a change without an eviction, which shows that the other can be found stale")
        .anyMatch(each -> onlyTheOtherIsStale(each, afterwards(this::emptyHere)));
  }

  private void emptyHere() {
    ((Map<?, ?>) here.getNativeCache()).clear();
  }

  private boolean onlyTheOtherIsStale(Case row, Consumer<Runnable> eviction) {
    for (var cache : List.of(here, there)) {
      ((Map<?, ?>) cache.getNativeCache()).clear();
      cache.putIfAbsent(KEY, committedPrice());
    }
    newPrice++;
    try {
      if (row.caller == Caller.HAS_NO_TRANSACTION) {
        callMethod(row, eviction);
      } else {
        transaction(
            first,
            Propagation.REQUIRED,
            row.caller == Caller.COMMITS,
            () -> callMethod(row, eviction));
      }
    } catch (IllegalTransactionStateException | UnexpectedRollbackException e) {
      // MANDATORY or NEVER has refused the call, or the method has rolled its caller back.
    }
    cluster.advance(ofMillis(50));
    return readThere() != committedPrice()
        && here.get(KEY, this::committedPrice) == committedPrice();
  }

  private void callMethod(Case row, Consumer<Runnable> eviction) {
    var managed =
        switch (row.store) {
          case ONE_MANAGER, WITHOUT_TRANSACTIONS -> first;
          case OF_SECOND_MANAGER, OF_CALLER_UNDER_SECOND_MANAGER -> second;
        };
    var changed =
        switch (row.store) {
          case ONE_MANAGER, OF_CALLER_UNDER_SECOND_MANAGER -> first;
          case OF_SECOND_MANAGER -> second;
          case WITHOUT_TRANSACTIONS -> outside;
        };
    Runnable change = () -> changed.update("update prices set price = ?", newPrice);
    if (row.evictsInside) {
      transaction(
          managed,
          row.propagation,
          row.commits,
          () -> {
            eviction.accept(change);
            readThere();
          });
    } else {
      eviction.accept(() -> transaction(managed, row.propagation, row.commits, change));
    }
    readThere();
  }

  private void transaction(
      JdbcTemplate database, Propagation propagation, boolean commits, Runnable body) {
    var template = new TransactionTemplate(managers.get(database));
    template.setPropagationBehavior(propagation.value());
    template.executeWithoutResult(status -> {
      body.run();
      if (!commits) {
        status.setRollbackOnly();
      }
    });
  }

  private int readThere() {
    cluster.advance(ofMillis(100));
    return there.get(KEY, this::committedPrice);
  }

  private int committedPrice() {
    return outside.queryForObject("select price from prices", Integer.class);
  }
}
