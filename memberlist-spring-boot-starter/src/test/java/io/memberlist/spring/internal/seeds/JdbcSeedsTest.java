package io.memberlist.spring.internal.seeds;

import static io.memberlist.spring.internal.seeds.Instances.await;
import static io.memberlist.spring.internal.seeds.Instances.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.autoconfigure.jdbc.MemberlistDataSource;
import io.memberlist.spring.internal.seeds.SeedTable.Row;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDatabaseInitializerDetector;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

@ExtendWith(OutputCaptureExtension.class)
@Tag("boot")
@Tag("sockets")
class JdbcSeedsTest {

  private static final String NEVER = "memberlist.join.jdbc.initialize-schema=never";

  private final DataSource database = Sql.h2();
  private final MemberlistJdbcProperties properties = new MemberlistJdbcProperties();

  private static List<String> names(DataSource database) throws SQLException {
    return Sql.run(database, "SELECT node_name FROM memberlist_seeds ORDER BY node_name");
  }

  private static Memberlist plain(String name) {
    return Memberlist.create(Config.local().name(name).bindAddr("127.0.0.1").bindPort(0).build());
  }

  @Test
  void onePropertyMakesAClusterAndAnInstanceThatStopsDeletesItsRow() {
    var failFast = "memberlist.join.fail-fast=true";
    Instances.named("a", database)
        .withPropertyValues(failFast)
        .run(a -> {
          Instances.named("b", database)
              .withPropertyValues(failFast)
              .run(b -> assertThat(members(b)).isEqualTo(2));
          assertThat(names(database)).containsExactly("a");

          var registry = new SimpleMeterRegistry();
          a.getBean(MeterBinder.class).bindTo(registry);
          assertThat(registry.get("memberlist.join.jdbc.age").gauge().value()).isPositive();
        });
  }

  @Test
  void aStrangerAtTheAddressOfARowIsNotJoined(CapturedOutput log) throws SQLException {
    try (var stranger = plain("stranger")) {
      new SeedTable(database, properties)
          .renew(new Row("", stranger.localNode().addressText(), "gone"));

      Instances.named("a", database)
          .run(a -> {
            await().until(() -> log.getOut().contains("no answer to this name"));
            assertThat(members(a)).isOne();
            assertThat(stranger.numMembers()).isOne();
          });
    }
  }

  /** An outage lets all rows expire, and a new instance may be the first to reach the database. */
  @Test
  void theFirstInstanceAfterAnOutageDoesNotStartAClusterOfItsOwn() throws SQLException {
    try (var old = plain("old")) {
      new SeedTable(database, properties).renew(new Row("", old.localNode().addressText(), "old"));
      Sql.run(database, "UPDATE memberlist_seeds SET expires_at = 0");

      Instances.named("a", database)
          .withPropertyValues("memberlist.join.fail-fast=true")
          .run(a -> assertThat(members(a)).isEqualTo(2));
    }
  }

  @Test
  void theExpiredRowOfACrashedInstanceDoesNotHoldUpTheFirstMember() throws SQLException {
    try (var stranger = plain("stranger")) {
      new SeedTable(database, properties)
          .renew(new Row("", stranger.localNode().addressText(), "gone"));
      Sql.run(database, "UPDATE memberlist_seeds SET expires_at = 0");

      Instances.named("a", database)
          .withPropertyValues("memberlist.join.fail-fast=true", "memberlist.join.jdbc.expiry=1h")
          .run(a -> assertThat(members(a)).isOne());
    }
  }

  @Test
  void aNodeHasARowOnlyWhileItRuns() {
    Instances.named("a", database)
        .withPropertyValues("memberlist.join.jdbc.expiry=1s")
        .run(a -> {
          await().until(() -> names(database).size() == 1);
          var node = a.getBean(Memberlist.class);
          node.shutdown();
          await().until(() -> names(database).isEmpty());
          node.start();
          await().until(() -> names(database).size() == 1);
        });
  }

  @Test
  void aDatabaseThatHangsHoldsUpNeitherTheJoinNorTheShutdown(CapturedOutput log) throws Exception {
    var answer = new CountDownLatch(1);
    var hanging = mock(DataSource.class);
    when(hanging.getConnection())
        .then(call -> {
          answer.await();
          throw new AssertionError("the database never answers");
        });
    try (var node = plain("a")) {
      var table = new SeedTable(hanging, properties);
      var seeds =
          new JdbcSeeds(
              table, () -> Optional.of(node), properties, Thread::new, Duration.ofMillis(20));
      seeds.start();

      assertThat(seeds.seeds()).isEmpty();
      assertThat(seeds.seeds()).isEmpty();
      seeds.stop();

      assertThat(log.getOut()).containsOnlyOnce("has not returned the seeds within 20ms");
    }
  }

  @Test
  void theLastRowsRemainInUseWhileTheDatabaseFails(CapturedOutput log) throws Exception {
    properties.setExpiry(Duration.ofMillis(30));
    var table = mock(SeedTable.class);
    try (var node = plain("a")) {
      when(table.renew(new Row("", node.localNode().addressText(), "a")))
          .thenReturn(List.of(new Row("", "10.0.0.2:7946", "b")))
          .thenThrow(new SQLException("connection refused"));
      var seeds =
          new JdbcSeeds(
              table, () -> Optional.of(node), properties, Thread::new, Duration.ofMinutes(1));
      seeds.start();

      await().until(() -> seeds.ageSeconds() > 0.1 && log.getOut().contains("refused"));

      assertThat(seeds.seeds()).singleElement().asString().endsWith("10.0.0.2:7946");
      seeds.stop();
      assertThat(log.getOut()).containsOnlyOnce("Cannot use the table of seeds");
    }
  }

  @Test
  void withoutThePropertyOrStandaloneTheDatabaseIsLeftAlone() {
    var untouched = mock(DataSource.class);
    for (var property : List.of("join.jdbc.enabled=", "standalone=true")) {
      Instances.named("a", untouched)
          .withPropertyValues("memberlist." + property)
          .run(a -> assertThat(a.getBeanProvider(SeedProvider.class).stream()).isEmpty());
    }
    verifyNoInteractions(untouched);
  }

  static class Marked {
    static final DataSource DATABASE = Sql.h2();

    @Bean(defaultCandidate = false)
    @MemberlistDataSource
    DataSource seeds() {
      return DATABASE;
    }
  }

  @Test
  void aMarkedDataSourceIsPreferred() {
    Instances.named("a", database)
        .withUserConfiguration(Marked.class)
        .run(a -> await().until(() -> names(Marked.DATABASE).size() == 1));
  }

  @Test
  void aMissingTableEndsTheStart() {
    Instances.assertRefused(
        Instances.named("a", database).withPropertyValues(NEVER),
        "needs the table memberlist_seeds",
        SeedTable.SCHEMA);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT, INSERT", "SELECT, UPDATE", "INSERT, UPDATE"})
  void aTableThatTheUserMayNotRenewEndsTheStart(String rights) throws SQLException {
    new SeedTable(database, properties).renew(new Row("", "127.0.0.1:1", "gone"));
    Sql.run(database, "CREATE USER app PASSWORD 'hunter2'");
    Sql.run(database, "GRANT " + rights + " ON memberlist_seeds TO app");
    var limited = new JdbcDataSource();
    limited.setURL(((JdbcDataSource) database).getURL().replaceFirst(";.*", ""));
    limited.setUser("app");
    limited.setPassword("hunter2");

    Instances.assertRefused(
        Instances.named("a", limited).withPropertyValues(NEVER), "grant the database user");
  }

  @Test
  void aDatabaseThatIsDownDoesNotEndTheStart() throws SQLException {
    var down = mock(DataSource.class);
    when(down.getConnection()).thenThrow(new SQLException("connection refused"));

    Instances.named("a", down).run(a -> assertThat(a).hasNotFailed());
  }

  @Test
  void aTableThatIsMissedAfterTheStartIsNamedAndUsedOnceItExists(CapturedOutput log)
      throws SQLException {
    var late = mock(DataSource.class);
    when(late.getConnection())
        .thenThrow(new SQLException("connection refused"))
        .then(call -> database.getConnection());

    Instances.named("a", late)
        .withPropertyValues(NEVER, "memberlist.join.jdbc.expiry=1s")
        .run(a -> {
          await().until(() -> log.getOut().contains("If the table is missing, create it"));
          Sql.run(database, "RUNSCRIPT FROM 'classpath:" + SeedTable.SCHEMA + "'");
          await().until(() -> names(database).equals(List.of("a")));
        });
  }

  @Test
  void aLazyMigrationCreatesTheTableBeforeItIsChecked(@TempDir Path folder) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("META-INF")).resolve("spring.factories"),
        DatabaseInitializerDetector.class.getName() + "=" + MigrationDetector.class.getName());
    try (var loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
      Instances.named("a", database)
          .withClassLoader(loader)
          .withPropertyValues(NEVER)
          .withUserConfiguration(Migration.class)
          .run(a -> assertThat(a).hasNotFailed());
    }
  }

  /** Orders the migration in the way that Spring Boot orders Flyway and Liquibase. */
  static class MigrationDetector extends AbstractBeansOfTypeDatabaseInitializerDetector {
    @Override
    protected Set<Class<?>> getDatabaseInitializerBeanTypes() {
      return Set.of(Migration.class);
    }
  }

  @Lazy
  @Import(DatabaseInitializationDependencyConfigurer.class)
  static class Migration {
    Migration(DataSource database) throws SQLException {
      Sql.run(database, "RUNSCRIPT FROM 'classpath:" + SeedTable.SCHEMA + "'");
    }
  }

  @Test
  void aMistakeEndsTheStartWithItsRemedy() {
    Instances.withoutDatabase()
        .run(a -> assertThat(a).getFailure().hasStackTraceContaining("needs a DataSource: add"));
    Instances.named("a", database)
        .withBean("second", DataSource.class, Sql::h2)
        .run(a -> assertThat(a).getFailure().hasStackTraceContaining("@MemberlistDataSource"));
    Instances.named("a", database)
        .withPropertyValues("memberlist.join.jdbc.table-name=a b", "memberlist.join.jdbc.expiry=20")
        .run(a ->
            assertThat(a)
                .getFailure()
                .hasStackTraceContaining("must be [schema.]table")
                .hasStackTraceContaining("must be at least 1s"));
  }
}
