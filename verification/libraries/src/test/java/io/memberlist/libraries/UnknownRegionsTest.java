package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.HashMap;
import java.util.UUID;
import javax.cache.CacheManager;
import javax.cache.spi.CachingProvider;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.hibernate.StandInRegionFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** A second-level cache that is neither Ehcache nor Caffeine must be known or declared. */
@Tag("boot")
@Tag("sockets")
class UnknownRegionsTest {

  @Entity(name = "Book")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "books")
  static class Book {
    @Id long id;
  }

  public static class OwnRedissonFactory extends StandInRegionFactory {
    private static final long serialVersionUID = 1;
  }

  /** Keeps the entries in Caffeine, behind a manager that claims another provider. */
  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(Environment environment)
        throws ClassNotFoundException {
      var provider = environment.getProperty("provider", CachingProvider.class.getName());
      var manager =
          mock(CacheManager.class, delegatesTo(new CaffeineCachingProvider().getCacheManager()));
      var claimed = mock(Class.forName(provider));
      doReturn(claimed).when(manager).getCachingProvider();
      var settings = new HashMap<String, Object>();
      settings.put(
          "hibernate.cache.region.factory_class", environment.getProperty("regions", "jcache"));
      settings.put("hibernate.javax.cache.missing_cache_strategy", "create");
      settings.put("hibernate.javax.cache.cache_manager", manager);
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID()));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(PersistenceManagedTypes.of(Book.class.getName()));
      factory.setJpaPropertyMap(settings);
      return factory;
    }
  }

  private static void start(String property) {
    Application.start(
            "spring.main.sources=" + Jpa.class.getName(),
            "memberlist.cache-eviction.enabled=true",
            property)
        .close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"caches=", "caches=books"})
  void oneOfAnUnknownKindIsRefused(String list) {
    assertThatThrownBy(() -> start("memberlist.cache-eviction." + list))
        .hasMessageContainingAll("'entityManagerFactory'", "shared-store-managers", "[books]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shared-store-managers=entityManagerFactory",
        "exclude=books",
        "caches=prices",
        "enabled=false"
      })
  void itStartsOnceItIsDeclaredOrLeftOut(String remedy) {
    assertThatCode(() -> start("memberlist.cache-eviction." + remedy)).doesNotThrowAnyException();
  }

  @Test
  void aRegionFactoryThatExtendsRedissonsNeedsNoDeclaration() {
    assertThatCode(() -> start("regions=" + OwnRedissonFactory.class.getName()))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "full", matches = ".*")
  @ValueSource(
      strings = {
        "com.hazelcast.cache.HazelcastCachingProvider",
        "org.redisson.jcache.JCachingProvider"
      })
  void theseJCacheProvidersNeedNoDeclaration(String provider) {
    assertThatCode(() -> start("provider=" + provider)).doesNotThrowAnyException();
  }
}
