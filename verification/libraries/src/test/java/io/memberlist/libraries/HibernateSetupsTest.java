package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.cache.UnsharedCaches;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * Two instances whose Hibernate has tenants, starts in the background, and has their only cache.
 */
@Tag("boot")
@Tag("sockets")
class HibernateSetupsTest {

  @Entity(name = "Article")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "articles")
  static class Article {
    @Id long id;
    @TenantId String tenant;
    int price;
  }

  @Entity(name = "Visit")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "visits")
  static class Visit {
    @Id long id;
    int seconds;
  }

  static class NoDefaultTenant implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
      return "nobody";
    }

    @Override
    public boolean validateExistingCurrentSessions() {
      return false;
    }
  }

  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(Environment environment) {
      var settings = new HashMap<String, Object>();
      settings.put("hibernate.hbm2ddl.auto", "update");
      settings.put("hibernate.tenant_identifier_resolver", new NoDefaultTenant());
      settings.put("hibernate.javax.cache.missing_cache_strategy", "create");
      settings.put(
          "hibernate.javax.cache.cache_manager", new CaffeineCachingProvider().getCacheManager());
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setBootstrapExecutor(new SimpleAsyncTaskExecutor());
      factory.setDataSource(new DriverManagerDataSource(environment.getRequiredProperty("url")));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(
          PersistenceManagedTypes.of(Article.class.getName(), Visit.class.getName()));
      factory.setJpaPropertyMap(settings);
      return factory;
    }
  }

  private static Application a;
  private static Application b;
  private static long lastId;

  @BeforeAll
  static void startBoth() {
    var url = "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    a = start("a", url, "");
    b = start("b", url, a.seed());
    await().until(() -> a.memberlist().numMembers() == 2);
  }

  @AfterAll
  static void stopBoth() {
    b.close();
    a.close();
  }

  private static Application start(String name, String url, String seed) {
    return Application.start(
        "spring.main.sources=" + Jpa.class.getName(),
        "memberlist.cache-eviction.enabled=true",
        "memberlist.cache-eviction.exclude=visits",
        "memberlist.name=" + name,
        "memberlist.join.seeds=" + seed,
        url);
  }

  private static <T> T as(String tenant, Application instance, Function<Session, T> work) {
    var factory = instance.context().getBean(EntityManagerFactory.class);
    var sessions = factory.unwrap(SessionFactory.class).withOptions();
    try (var session = sessions.tenantIdentifier((Object) tenant).openSession()) {
      var transaction = session.beginTransaction();
      var result = work.apply(session);
      transaction.commit();
      return result;
    }
  }

  /** Returns an article that the second instance has cached, since it has created it. */
  private static long newArticle(String tenant) {
    var article = new Article();
    article.id = ++lastId;
    as(tenant, b, session -> session.merge(article));
    return article.id;
  }

  private static int price(String tenant, long id) {
    return as(tenant, b, session -> session.find(Article.class, id).price);
  }

  private static void changeAndAwait(String tenant, long id) {
    as(tenant, a, session -> session.find(Article.class, id).price = 20);
    await().until(() -> price(tenant, id) == 20);
  }

  @Test
  void oneTenantsWriteEvictsThatEntityOnly() {
    long changed = newArticle("north");
    var others = List.of(newArticle("north"), newArticle("south"));
    var url = a.context().getEnvironment().getRequiredProperty("url");
    new JdbcTemplate(new DriverManagerDataSource(url)).update("update Article set price = 7");

    changeAndAwait("north", changed);

    assertThat(price("north", others.get(0))).as("still from the cache").isZero();
    assertThat(price("south", others.get(1))).as("still from the cache").isZero();
  }

  @Test
  void anExcludedRegionIsLeftAloneAndNotAdvised() {
    var visit = new Visit();
    as("north", b, session -> session.merge(visit));

    as("north", a, session -> session.find(Visit.class, visit.id).seconds = 5);
    changeAndAwait("north", newArticle("north"));

    assertThat(as("north", b, session -> session.find(Visit.class, visit.id)).seconds).isZero();
    assertThat(b.context().getBean(CacheEvictions.class).names())
        .contains("articles")
        .doesNotContain("visits");
    assertThat(UnsharedCaches.in(b.context().getBeanFactory())).isEmpty();
  }
}
