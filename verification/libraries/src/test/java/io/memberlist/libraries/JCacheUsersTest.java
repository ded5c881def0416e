package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.giffing.bucket4j.RateLimits;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** A bean that can change a shared cache through JCache's own API stops the startup. */
@Tag("boot")
@Tag("sockets")
class JCacheUsersTest {

  @EnableCaching
  static class Stores {
    @Bean
    CacheManager stores() {
      var stores = new EhcacheCachingProvider().getCacheManager();
      List.of("accounts", "prices")
          .forEach(it -> stores.createCache(it, new MutableConfiguration<>()));
      return stores;
    }

    @Bean
    JCacheCacheManager cacheManager(CacheManager stores) {
      return new JCacheCacheManager(stores);
    }

    @Cacheable("prices")
    public String price(String sku) {
      return sku;
    }
  }

  record KeepsManager(CacheManager stores) {}

  record KeepsProvider(ObjectProvider<CacheManager> stores) {}

  @Lazy
  record CreatedLater(CacheManager stores) {}

  static class KeepsAnnotatedCache {
    final Cache<Object, Object> prices;

    KeepsAnnotatedCache(CacheManager stores) {
      prices = stores.getCache("prices");
    }
  }

  @Lazy
  static class KeepsCacheLater extends KeepsAnnotatedCache {
    KeepsCacheLater(CacheManager stores) {
      super(stores);
    }
  }

  static class KeepsAnotherManager {
    final CacheManager own = new EhcacheCachingProvider().getCacheManager();
  }

  abstract static class Keeps {
    private final CacheManager stores;

    Keeps(CacheManager stores) {
      this.stores = stores;
    }

    void forget(String cache, String key) {
      stores.getCache(cache).removeAll(Set.of(key));
    }
  }

  static class RemovesInItsSuperclass extends Keeps {
    RemovesInItsSuperclass(CacheManager stores) {
      super(stores);
    }
  }

  static class RemovesFromAccounts extends Keeps {
    RemovesFromAccounts(CacheManager stores) {
      super(stores);
    }

    void forget(String key) {
      forget("accounts", key);
    }
  }

  @Lazy
  static class ClearsInAnInnerClass {
    @Autowired private ObjectProvider<CacheManager> stores;

    Consumer<String> task() {
      return new Consumer<>() {
        @Override
        public void accept(String cache) {
          Optional.ofNullable(stores.getObject().getCache(cache)).ifPresent(Cache::clear);
        }
      };
    }
  }

  static class OnlyReads {
    private CacheManager stores;

    @Autowired
    void setStores(CacheManager stores) {
      this.stores = stores;
    }

    List<Object> keys() {
      var keys = new ArrayList<>();
      for (var name : stores.getCacheNames()) {
        for (var entry : stores.getCache(name)) {
          keys.add(entry.getKey());
        }
      }
      return keys;
    }
  }

  static class RemovesWithAnIterator {
    @Autowired private CacheManager stores;

    void dropOne() {
      stores.getCache("accounts").iterator().remove();
    }
  }

  static class Invokes {
    @Autowired private CacheManager stores;

    void touch(String key) {
      stores.getCache("accounts").invoke(key, (entry, _) -> entry.exists());
    }
  }

  static class HandsACacheOn {
    @Autowired private CacheManager stores;

    Object wrapped() {
      return new JCacheCache(stores.getCache("accounts"));
    }
  }

  static class ReturnsASupplier {
    @Autowired private CacheManager stores;

    Supplier<Cache<Object, Object>> accounts() {
      return () -> stores.getCache("accounts");
    }
  }

  static class PassesManagerOn {
    @Bean
    Runnable settings(CacheManager stores) {
      return stores::getURI;
    }
  }

  @Entity(name = "Account")
  @org.hibernate.annotations.Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "accounts")
  static class Account {
    @Id long id;
  }

  static class GivesManagerToHibernate {
    private final CacheManager stores;

    GivesManagerToHibernate(CacheManager stores) {
      this.stores = stores;
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory() {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(new DriverManagerDataSource("jdbc:h2:mem:"));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
      factory.setJpaPropertyMap(Map.of("hibernate.javax.cache.cache_manager", stores));
      return factory;
    }
  }

  private static Application start(String bean, String property) {
    var source = bean.contains(".") ? bean : JCacheUsersTest.class.getName() + "$" + bean;
    return Application.start(
        "spring.main.sources=%s,%s".formatted(Stores.class.getName(), source),
        "memberlist.cache-eviction.enabled=true",
        "memberlist.cache-eviction." + property);
  }

  @ParameterizedTest
  @CsvSource({
    "KeepsManager, caches=, accounts",
    "KeepsManager, caches=accounts, accounts",
    "KeepsProvider, caches=, accounts",
    "CreatedLater, caches=, accounts",
    "KeepsAnnotatedCache, caches=, prices",
    "RemovesInItsSuperclass, exclude=accounts, prices",
    "RemovesInItsSuperclass, caches=prices, prices",
    "ClearsInAnInnerClass, exclude=accounts, prices",
    "RemovesFromAccounts, exclude=prices, accounts",
    "RemovesWithAnIterator, caches=, accounts",
    "Invokes, caches=, accounts",
    "HandsACacheOn, caches=, accounts",
    "ReturnsASupplier, caches=, accounts"
  })
  void isRefused(String bean, String property, String cache) {
    assertThatThrownBy(() -> start(bean, property).close())
        .hasMessageContainingAll(bean, "the caches [" + cache + "]", "cache-eviction.exclude");
  }

  @Test
  void bucket4jStartsOnceSomeCacheIsLeftOut() {
    assertThatThrownBy(() -> start(RateLimits.class.getName(), "caches=").close())
        .hasMessageContaining("the caches [accounts]");
    try (var application = start(RateLimits.class.getName(), "caches=accounts")) {
      assertThat(application.memberlist().numMembers()).isOne();
    }
  }

  @Test
  void aBeanThatIsCreatedLaterIsRefusedThenForTheCacheThatItKeeps() {
    try (var application = start("KeepsCacheLater", "caches=")) {
      assertThatThrownBy(() -> application.context().getBean(KeepsCacheLater.class))
          .hasMessageContaining("the caches [prices]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "KeepsManager, exclude=accounts",
    "KeepsManager, caches=prices",
    "KeepsAnnotatedCache, exclude=prices",
    "KeepsCacheLater, exclude=prices",
    "RemovesFromAccounts, exclude=accounts",
    "RemovesFromAccounts, caches=prices",
    "OnlyReads, caches=",
    "KeepsAnotherManager, caches=",
    "PassesManagerOn, caches=",
    "GivesManagerToHibernate, caches="
  })
  void starts(String bean, String property) {
    try (var application = start(bean, property)) {
      assertThat(application.memberlist().numMembers()).isOne();
    }
  }
}
