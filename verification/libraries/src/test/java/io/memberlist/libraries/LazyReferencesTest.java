package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.libraries.CachingShop.Kind;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapKeyColumn;
import jakarta.persistence.OneToMany;
import java.io.Serializable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** In virtual time: a put of an entity compares what is loaded of it, and loads nothing more. */
@Tag("boot")
class LazyReferencesTest {

  @Entity(name = "Team")
  public static class Team implements Serializable {
    private static final long serialVersionUID = 1;

    @Id long id;
    String name;

    @ManyToOne(fetch = FetchType.LAZY)
    Team parent;

    @SuppressWarnings("serial")
    @OneToMany(mappedBy = "parent")
    Set<Team> children = new HashSet<>();

    @SuppressWarnings("serial")
    @ElementCollection
    @MapKeyColumn(name = "label")
    Map<String, String> labels = new HashMap<>();

    public void rename(String name) {
      this.name = name;
    }
  }

  private static SessionFactory factory;

  @BeforeAll
  static void store() {
    factory =
        new Configuration()
            .addAnnotatedClass(Team.class)
            .setProperty("hibernate.connection.url", "jdbc:h2:mem:" + UUID.randomUUID())
            .setProperty("hibernate.hbm2ddl.auto", "create")
            .setProperty("hibernate.cache.use_second_level_cache", "false")
            .setProperty("hibernate.generate_statistics", "true")
            .buildSessionFactory();
    factory.inTransaction(session -> {
      for (long id = 0; id < 12; id++) {
        var team = new Team();
        team.id = id;
        team.labels.putAll(Map.of("colour", "red", "city", "Oslo"));
        team.parent = id < 2 ? null : session.find(Team.class, id == 2 ? 1L : 2L);
        session.persist(team);
      }
    });
  }

  @AfterAll
  static void close() {
    factory.close();
  }

  record Case(String name, boolean loadsAll, Consumer<Team> change, boolean kept) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Arguments> cases() {
    var other = new Team();
    return Stream.of(
            new Case("unchanged", false, _ -> {}, true),
            new Case("unchanged and loaded", true, _ -> {}, true),
            new Case("renamed", false, team -> team.rename("new"), false),
            new Case("with another parent", false, team -> team.parent = reference(0), false),
            new Case("with its parent renamed", true, team -> team.parent.rename("new"), false),
            new Case("with another child", true, team -> team.children.add(other), false),
            new Case("relabelled", true, team -> team.labels.put("city", "Bern"), false))
        .flatMap(it -> Stream.of(Kind.CAFFEINE, Kind.EHCACHE).map(kind -> Arguments.of(it, kind)));
  }

  private static Team reference(long id) {
    return factory.fromSession(session -> session.getReference(Team.class, id));
  }

  private static void withTeam(boolean loadsAll, Consumer<Team> work) {
    factory.inSession(session -> {
      var team = session.find(Team.class, 2L);
      if (loadsAll) {
        Stream.of(team.parent, team.children, team.labels).forEach(Hibernate::initialize);
      }
      work.accept(team);
    });
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cases")
  void anotherInstanceKeepsOnlyAnEqualEntity(Case row, Kind kind) {
    try (var trio = new CacheTrio(kind)) {
      withTeam(row.loadsAll, team -> trio.cache(1, "prices").putIfAbsent("team", team));

      withTeam(
          row.loadsAll,
          team -> {
            row.change.accept(team);
            long statements = factory.getStatistics().getPrepareStatementCount();
            trio.each(1, _ -> trio.cache(0, "prices").put("team", team));
            assertThat(factory.getStatistics().getPrepareStatementCount()).isEqualTo(statements);
          });

      assertThat(trio.cache(1, "prices").get("team") != null).isEqualTo(row.kept);
    }
  }
}
