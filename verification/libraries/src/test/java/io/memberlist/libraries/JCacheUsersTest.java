package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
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
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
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
    return Application.start(
        "spring.main.sources=%s,%s$%s"
            .formatted(Stores.class.getName(), JCacheUsersTest.class.getName(), bean),
        "memberlist.cache-eviction.enabled=true",
        "memberlist.cache-eviction." + property);
  }

  @ParameterizedTest
  @CsvSource({
    "KeepsManager, caches=, accounts",
    "KeepsManager, caches=accounts, accounts",
    "KeepsProvider, caches=, accounts",
    "CreatedLater, caches=, accounts",
    "KeepsAnnotatedCache, caches=, prices"
  })
  void isRefused(String bean, String property, String cache) {
    assertThatThrownBy(() -> start(bean, property).close())
        .hasMessageContainingAll(bean, "the caches [" + cache + "]", "cache-eviction.exclude");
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
