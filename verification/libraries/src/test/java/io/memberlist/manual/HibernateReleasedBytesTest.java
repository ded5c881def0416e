package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.channel.Channel;
import io.memberlist.libraries.Application;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.TenantId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * The evictions of Hibernate's cache as the release writes them. Members exchange them during an
 * upgrade, so a new format adds a sample and changes none.
 */
// The samples contain the names of the entities, so this class must keep its name and package.
@Tag("boot")
@Tag("sockets")
class HibernateReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  /** What follows the type and the number of an eviction, for the article with the identifier 1. */
  private static final String ENTRY =
      "000861727469636c65730005656e7472790047746578743a35353a696f2e6d656d6265726c697374"
          + "2e6d616e75616c2e48696265726e61746552656c6561736564427974657354657374244172746963"
          + "6c656c6f6e673a313a31";

  private static final String TABLE =
      "002064656661756c742d7570646174652d74696d657374616d70732d726567696f6e00057461626c"
          + "65000741727469636c65";

  /** For the note with the identifier 1, of the tenant "acme". */
  private static final String TENANT_ENTRY =
      "00056e6f746573000c74656e616e742d656e747279004f746578743a35323a696f2e6d656d626572"
          + "6c6973742e6d616e75616c2e48696265726e61746552656c6561736564427974657354657374244e"
          + "6f74656c6f6e673a313a31746578743a343a61636d65";

  @Entity(name = "Note")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "notes")
  static class Note {
    @Id long id;
    @TenantId String tenant;
    int stars;
  }

  @Entity(name = "Article")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "articles")
  static class Article {
    @Id long id;
    int price;
  }

  static class Jpa {
    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(Environment environment) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(
          new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.setManagedTypes(
          PersistenceManagedTypes.of(environment.getRequiredProperty("entity")));
      factory.setJpaPropertyMap(
          Map.of(
              "hibernate.hbm2ddl.auto", "update",
              "hibernate.cache.use_query_cache", "true",
              "hibernate.cache.region.factory_class", "jcache",
              "hibernate.javax.cache.provider", "org.ehcache.jsr107.EhcacheCachingProvider",
              "hibernate.javax.cache.missing_cache_strategy", "create"));
      return factory;
    }
  }

  private final List<String> heard = new CopyOnWriteArrayList<>();
  private Application current;
  private Application released;
  private Channel channel;
  private SessionFactory factory;

  private void start(Class<?> entity) {
    current =
        Application.start(
            "spring.main.sources=" + Jpa.class.getName(),
            "entity=" + entity.getName(),
            "memberlist.cache-eviction.enabled=true",
            "memberlist.name=current");
    released = Application.start("memberlist.name=released");
    channel =
        released
            .memberlist()
            .channel("memberlist.caches", (sender, bytes) -> heard.add(HEX.formatHex(bytes)));
    released.memberlist().join(List.of(current.seed()));
    await().until(() -> current.memberlist().numMembers() == 2);
    factory = current.context().getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
  }

  @AfterEach
  void stop() {
    released.close();
    current.close();
  }

  @Test
  void anEntityAndItsTable() {
    start(Article.class);
    factory.inTransaction(session -> List.of(article(1), article(2)).forEach(session::persist));

    factory.inTransaction(session -> session.find(Article.class, 1L).price = 20);

    awaitEviction(ENTRY);
    awaitEviction(TABLE);
    var cache = factory.getCache();
    assertThat(cache.containsEntity(Article.class, 1L)).isTrue();

    sendEviction(ENTRY);

    await().until(() -> !cache.containsEntity(Article.class, 1L));
    assertThat(cache.containsEntity(Article.class, 2L)).isTrue();
  }

  @Test
  void anEntityOfATenant() {
    start(Note.class);
    asTenant(session -> List.of(session.merge(note(1)), session.merge(note(2))));

    asTenant(session -> session.find(Note.class, 1L).stars = 3);

    awaitEviction(TENANT_ENTRY);
    // Hibernate does not see this change, so only a note that was evicted shows it.
    asTenant(session ->
        session.doReturningWork(
            connection -> connection.createStatement().executeUpdate("update Note set stars=5")));
    assertThat(stars(1)).isEqualTo(3);

    sendEviction(TENANT_ENTRY);

    await().until(() -> stars(1) == 5);
    assertThat(stars(2)).isZero();
  }

  private void awaitEviction(String sample) {
    await().untilAsserted(() -> assertThat(heard).anyMatch(hex -> hex.matches("02.{32}" + sample)));
  }

  private void sendEviction(String sample) {
    channel.send("current", HEX.parseHex("0200000000000000070000000000000001" + sample));
  }

  private <T> T asTenant(Function<Session, T> work) {
    try (var session = factory.withOptions().tenantIdentifier((Object) "acme").openSession()) {
      var transaction = session.beginTransaction();
      var result = work.apply(session);
      transaction.commit();
      return result;
    }
  }

  private int stars(long id) {
    return asTenant(session -> session.find(Note.class, id).stars);
  }

  private static Note note(long id) {
    var note = new Note();
    note.id = id;
    return note;
  }

  private static Article article(long id) {
    var article = new Article();
    article.id = id;
    return article;
  }
}
