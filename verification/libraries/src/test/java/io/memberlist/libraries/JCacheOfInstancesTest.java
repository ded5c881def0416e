package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** The instances of a test have JCaches of their own, as separate processes would. */
@Tag("boot")
@SpringBootTest(
    classes = JCacheOfInstancesTest.Shop.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = "memberlist.cache-eviction.enabled=true")
@AutoConfigureMemberlist(peers = 0)
@DirtiesContext // closes JCache's default managers, which other tests use too
class JCacheOfInstancesTest {

  private static final String URL = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @Entity(name = "Shelf")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "shelves")
  static class Shelf {
    @Id long id;
  }

  interface Supplier {
    int price();
  }

  static class Prices {
    @Autowired private Supplier supplier;

    @Cacheable("prices")
    public int of(String sku) {
      return supplier.price();
    }
  }

  @Configuration
  @EnableAutoConfiguration
  @EnableCaching
  @Import(Prices.class)
  static class Shop {

    /** Its proxy can be defined only by the loader of the package-private interface. */
    @Bean
    String handMadeProxy() {
      Supplier target = () -> 1;
      return "price " + ((Supplier) new ProxyFactory(target).getProxy()).price();
    }

    /** Gets the manager as Spring Boot does. */
    @Bean
    javax.cache.CacheManager jcache(ApplicationContext context) {
      var manager =
          Caching.getCachingProvider("org.ehcache.jsr107.EhcacheCachingProvider")
              .getCacheManager(null, context.getClassLoader());
      if (manager.getCache("prices") == null) {
        manager.createCache("prices", new MutableConfiguration<>());
      }
      return manager;
    }

    @Bean
    CacheManager cacheManager(javax.cache.CacheManager jcache) {
      return new JCacheCacheManager(jcache);
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory() {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(new DriverManagerDataSource(URL));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Shelf.class.getName()));
      factory.setJpaPropertyMap(
          Map.of(
              "hibernate.hbm2ddl.auto", "update",
              "hibernate.javax.cache.missing_cache_strategy", "create",
              "hibernate.javax.cache.provider",
                  "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider"));
      return factory;
    }
  }

  @MockitoBean private Supplier supplier;
  @Autowired private CacheManager caches;
  @Autowired private EntityManagerFactory entities;

  @Test
  void onlyAnEvictionThatIsSentReachesTheOther(TestCluster cluster) {
    var loader = Thread.currentThread().getContextClassLoader();
    var other = cluster.startInstance();
    assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(loader);
    var mine = caches.getCache("prices");
    var theirs = other.bean(CacheManager.class).getCache("prices");
    other.bean(Prices.class).of("tea");

    ((javax.cache.Cache<?, ?>) mine.getNativeCache()).clear();
    cluster.advance(Duration.ofSeconds(1));
    assertThat(theirs.get("tea")).isNotNull();

    mine.evict("tea");
    cluster.advance(Duration.ofSeconds(1));
    assertThat(theirs.get("tea")).isNull();

    other.stop();
    assertThat(mine.get("tea")).as("still open").isNull();
  }

  @Test
  void eachHibernateHasItsOwnRegions(TestCluster cluster) {
    var other = cluster.startInstance();
    try (var session = entities.createEntityManager()) {
      session.getTransaction().begin();
      session.persist(new Shelf());
      session.getTransaction().commit();
    }

    assertThat(other.bean(EntityManagerFactory.class).getCache().contains(Shelf.class, 0L))
        .isFalse();
    other.stop();
    try (var session = entities.createEntityManager()) {
      assertThat(session.find(Shelf.class, 0L)).isNotNull();
    }
    assertThat(entities.getCache().contains(Shelf.class, 0L)).isTrue();
  }
}
