package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.memberlist.spring.internal.cache.UnsharedCaches;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.Version;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.NaturalIdCache;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** Two instances with one database, each with a second-level cache of its own. */
@Tag("boot")
@Tag("sockets")
class SecondLevelCacheTest {

  private static final String CAFFEINE =
      "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider";
  private static final String EHCACHE = "org.ehcache.jsr107.EhcacheCachingProvider";

  @Entity(name = "Product")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "products")
  @NaturalIdCache
  static class Product {
    @Id long id;

    @NaturalId(mutable = true)
    String sku;

    int price;

    @ElementCollection
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    Set<String> labels = new HashSet<>();
  }

  @Embeddable
  record Place(int aisle, long shelf) implements Serializable {}

  @Entity(name = "Stock")
  @Cache(usage = CacheConcurrencyStrategy.NONSTRICT_READ_WRITE)
  static class Stock {
    @EmbeddedId Place place;
    int amount;
  }

  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(Environment environment)
        throws ClassNotFoundException {
      var provider = environment.getRequiredProperty("provider");
      var settings = new HashMap<String, Object>();
      settings.put("hibernate.hbm2ddl.auto", "update");
      settings.put("hibernate.cache.use_query_cache", "true");
      settings.put("hibernate.javax.cache.missing_cache_strategy", "create");
      if (environment.containsProperty("by-name")) {
        settings.put("hibernate.cache.region.factory_class", "jcache");
        settings.put("hibernate.javax.cache.provider", provider);
      } else {
        var own = (CachingProvider) BeanUtils.instantiateClass(Class.forName(provider));
        settings.put("hibernate.javax.cache.cache_manager", own.getCacheManager());
      }
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(new DriverManagerDataSource(environment.getRequiredProperty("url")));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(
          PersistenceManagedTypes.of(Product.class.getName(), Stock.class.getName()));
      factory.setJpaPropertyMap(settings);
      return factory;
    }
  }

  private static Application start(String name, String url, String provider, String... more) {
    var all = new ArrayList<>(List.of(more));
    all.addAll(
        List.of(
            "spring.main.sources=" + Jpa.class.getName(),
            "memberlist.cache-eviction.enabled=true",
            "memberlist.name=" + name,
            "provider=" + provider,
            "url=" + url));
    return Application.start(all.toArray(String[]::new));
  }

  private static String newDatabase() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aListWithoutAnyRegionIsWarnedOf(CapturedOutput output) {
    try (var alone =
        start(
            "a",
            newDatabase(),
            EHCACHE,
            "by-name=true",
            "memberlist.cache-eviction.caches=prices")) {
      assertThat(output)
          .contains("'entityManagerFactory' is not shared", "add one of its regions")
          .doesNotContain("Remove memberlist");
      assertThat(UnsharedCaches.in(alone.context().getBeanFactory()))
          .containsExactly("Hibernate's second-level cache of 'entityManagerFactory'");
    }
  }

  @Test
  void anInstanceThatHasLeftReadsTheDatabase() {
    var url = newDatabase();
    try (var a = start("a", url, CAFFEINE);
        var b = start("b", url, CAFFEINE, "memberlist.join.seeds=" + a.seed())) {
      await().until(() -> b.memberlist().numMembers() == 2);
      var factory = TwoInstances.factoryOf(b);
      var database = new JdbcTemplate(new DriverManagerDataSource(url));
      database.update("insert into Product (id, sku, price) values (1, 'tea', 10)");
      List<Function<Session, Integer>> reads =
          List.of(
              session -> session.find(Product.class, 1L).price,
              session ->
                  session
                      .createSelectionQuery("select price from Product", Integer.class)
                      .setCacheable(true)
                      .getSingleResult());
      reads.forEach(factory::fromTransaction);

      b.memberlist().leave(Duration.ofSeconds(5));
      await().until(() -> !factory.getCache().containsEntity(Product.class, 1L));
      reads.forEach(factory::fromTransaction);
      database.update("update Product set price = 20");

      assertThat(reads).map(factory::fromTransaction).containsExactly(20, 20);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {CAFFEINE, EHCACHE})
  void springsOwnCachesOfTheseProvidersCountAsLocal(Class<? extends CachingProvider> type) {
    try (var provider = BeanUtils.instantiateClass(type)) {
      provider.getCacheManager().createCache("prices", new MutableConfiguration<>());
      var manager = new JCacheCacheManager(provider.getCacheManager());
      manager.afterPropertiesSet();
      var beans = new DefaultListableBeanFactory();
      beans.registerSingleton("cacheManager", manager);

      assertThat(UnsharedCaches.in(beans)).containsExactly("prices");
    }
  }

  @Nested
  class CaffeineWithoutAList extends TwoInstances {
    CaffeineWithoutAList() {
      super(CAFFEINE, "");
    }
  }

  @Nested
  class EhcacheWithOneRegionListed extends TwoInstances {
    EhcacheWithOneRegionListed() {
      super(EHCACHE, "products");
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class TwoInstances {

    private final String provider;
    private final String list;
    private Application a;
    private Application b;
    private long lastId;

    TwoInstances(String provider, String list) {
      this.provider = provider;
      this.list = "memberlist.cache-eviction.caches=" + list;
    }

    @BeforeAll
    void startBoth() {
      var url = newDatabase();
      a = start("a", url, provider, list);
      b = start("b", url, provider, list, "memberlist.join.seeds=" + a.seed());
      await().until(() -> a.memberlist().numMembers() == 2);
    }

    @AfterAll
    void stopBoth() {
      b.close();
      a.close();
    }

    private static SessionFactory factoryOf(Application instance) {
      return instance.context().getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
    }

    private void write(Consumer<Session> work) {
      var factory = a.context().getBean(EntityManagerFactory.class);
      var shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
      new TransactionTemplate(new JpaTransactionManager(factory))
          .executeWithoutResult(status -> work.accept(shared.unwrap(Session.class)));
    }

    private <T> T read(Function<Session, T> work) {
      return factoryOf(b).fromTransaction(work);
    }

    /** Returns a product that the second instance has cached. */
    private long newProduct() {
      var product = new Product();
      product.id = ++lastId;
      product.sku = "sku-" + product.id;
      product.price = 10;
      write(session -> session.persist(product));
      await().until(() -> price(product.id) == 10 && isCached(product.id));
      return product.id;
    }

    private boolean isCached(long id) {
      return factoryOf(b).getCache().containsEntity(Product.class, id);
    }

    private int price(long id) {
      return read(session -> session.find(Product.class, id).price);
    }

    /** Evictions arrive in order, so all earlier ones are there once this one is. */
    private void awaitEvictions() {
      long id = newProduct();
      write(session -> session.find(Product.class, id).price = 0);
      await().until(() -> !isCached(id));
    }

    /** Lets the second instance cache an answer that no eviction on its way can remove. */
    private <T> T cached(Function<Session, T> question) {
      awaitEvictions();
      return read(question);
    }

    @Test
    void aStatelessSessionEvictsWithoutATransaction() {
      assumeFalse(Version.getVersionString().startsWith("6."), "it bypasses the cache");
      long id = newProduct();

      try (var session = factoryOf(a).openStatelessSession()) {
        var product = session.get(Product.class, id);
        product.price = 20;
        product.labels = new HashSet<>();
        session.update(product);
      }

      await().until(() -> price(id) == 20);
    }

    /** The other instance reads the old row until the commit, so an earlier eviction is lost. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStatelessSessionOnATransactionsConnectionEvictsAfterIt(boolean bulk) {
      assumeFalse(!bulk && Version.getVersionString().startsWith("6."), "it bypasses the cache");
      long id = newProduct();

      write(outer ->
          outer.doWork(connection -> {
            try (var session = factoryOf(a).openStatelessSession(connection)) {
              if (bulk) {
                session
                    .createMutationQuery("update Product set price = 20 where id = " + id)
                    .executeUpdate();
              } else {
                var product = session.get(Product.class, id);
                product.price = 20;
                product.labels = new HashSet<>();
                session.update(product);
              }
            }
            CachingShop.onAnotherThread(() -> cached(it -> it.find(Product.class, id)));
            assertThat(price(id)).isEqualTo(10);
          }));

      await().until(() -> price(id) == 20);
    }

    @Test
    void anUpdateEvictsThatEntityOnly() {
      long changed = newProduct();
      long other = newProduct();

      write(session -> session.find(Product.class, changed).price = 20);

      await().until(() -> price(changed) == 20);
      assertThat(isCached(other)).isTrue();
    }

    @Test
    void aDeletedEntityIsGone() {
      long id = newProduct();

      write(session -> session.remove(session.find(Product.class, id)));

      await().until(() -> read(session -> session.find(Product.class, id)) == null);
    }

    @Test
    void bulkStatementsAreNoticed() {
      long id = newProduct();
      write(
          session -> session.createMutationQuery("update Product set price = 30").executeUpdate());
      await().until(() -> price(id) == 30 && isCached(id));

      write(session ->
          session.createNativeMutationQuery("update Product set price = 40").executeUpdate());

      await().until(() -> price(id) == 40);
    }

    @Test
    void aCollectionIsFresh() {
      long id = newProduct();
      Function<Session, Set<String>> labels = s -> Set.copyOf(s.find(Product.class, id).labels);
      assertThat(cached(labels)).isEmpty();

      write(session -> session.find(Product.class, id).labels.add("new"));

      await().until(() -> read(labels).contains("new"));
    }

    @Test
    @SuppressWarnings({"deprecation", "removal"}) // Hibernate 6 has no other way.
    void aNaturalIdThatHasMovedFindsItsNewEntity() {
      long before = newProduct();
      long after = newProduct();
      var sku = "sku-" + before;
      Function<Session, Product> bySku = s -> s.bySimpleNaturalId(Product.class).load(sku);
      assertThat(cached(bySku).id).isEqualTo(before);

      write(session -> session.find(Product.class, before).sku = "old-" + sku);
      write(session -> session.find(Product.class, after).sku = sku);

      awaitEvictions();
      await().until(() -> read(bySku).id == after);
    }

    @Test
    void anEntityWithACompositeKeyIsFresh() {
      var stock = new Stock();
      stock.place = new Place(1, ++lastId);
      write(session -> session.persist(stock));
      Function<Session, Integer> amount = s -> s.find(Stock.class, stock.place).amount;
      assertThat(cached(amount)).isZero();

      write(session -> session.find(Stock.class, stock.place).amount = 5);

      await().until(() -> read(amount) == 5);
    }

    @Test
    void aCachedQueryNoticesAnInsert() {
      Function<Session, Long> count =
          s ->
              s.createQuery("select count(*) from Stock", Long.class)
                  .setCacheable(true)
                  .uniqueResult();
      long before = cached(count);
      var stock = new Stock();
      stock.place = new Place(2, ++lastId);

      write(session -> session.persist(stock));

      await().until(() -> read(count) == before + 1);
    }

    @Test
    void whatATransactionHasReadFromBeforeAnEvictionIsNotCached() {
      long id = newProduct();
      try (var slow = factoryOf(b).openSession()) {
        slow.beginTransaction();
        write(session -> session.find(Product.class, id).price = 20);
        await().until(() -> !isCached(id));

        slow.find(Product.class, id);
        slow.getTransaction().commit();
      }

      assertThat(isCached(id)).isFalse();
    }

    @Test
    void anEvictionByHandIsRepeated() {
      long id = newProduct();

      a.context().getBean(EntityManagerFactory.class).getCache().evict(Product.class, id);

      await().until(() -> !isCached(id));
    }

    @Test
    void evictingAllEntitiesOfAClassByHandIsRepeated() {
      long id = newProduct();

      factoryOf(a).getCache().evictEntityData(Product.class);

      await().until(() -> !isCached(id));
    }

    @Test
    void clearingARegionByHandIsRepeated() {
      long id = newProduct();

      factoryOf(a).getCache().evictRegion("products");

      await().until(() -> !isCached(id));
    }
  }
}
