package io.memberlist.spring.internal.seeds;

import static io.memberlist.spring.internal.seeds.Instances.await;
import static io.memberlist.spring.internal.seeds.Instances.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.seeds.SeedTable.Row;
import java.sql.SQLException;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class PostgresSeedsTest extends SeedTableContract {

  private static Postgres server;

  @BeforeAll
  static void startServer() throws Exception {
    server = Postgres.create();
  }

  @AfterAll
  static void stopServer() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  DataSource dataSource() {
    return server.dataSource();
  }

  private ApplicationContextRunner instance(String name) {
    return Instances.named(name, dataSource())
        .withPropertyValues(
            "memberlist.join.jdbc.expiry=2s", "memberlist.join.jdbc.initialize-schema=always");
  }

  @Test
  void byDefaultNoTableIsCreatedAndTheStartFails() {
    Instances.assertRefused(
        Instances.named("a", dataSource()),
        "relation \"memberlist_seeds\" does not exist",
        "'memberlist.join.jdbc.initialize-schema' to 'always'");
  }

  private DataSource readOnly() {
    var replica = new PGSimpleDataSource();
    replica.setURL(((PGSimpleDataSource) dataSource()).getURL());
    replica.setUser(((PGSimpleDataSource) dataSource()).getUser());
    replica.setOptions("-c default_transaction_read_only=on");
    return replica;
  }

  @Test
  void aReadOnlyTableThatIsEmptyFailsTheStart() throws SQLException {
    table().check();

    Instances.assertRefused(Instances.named("a", readOnly()), "read-only", "@MemberlistDataSource");
  }

  @Test
  void oneThatInstancesHaveWrittenDoesNotAsInAFailover() throws SQLException {
    table().renew(new Row("", "127.0.0.1:1", "running"));

    Instances.named("a", readOnly()).run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void missingRightsAreNamedAndThatToDeleteIsNotNeededToJoin(CapturedOutput log) throws Exception {
    var crashed = new Row("", "10.0.0.1:7946", "crashed");
    var own = new Row("", "10.0.0.2:7946", "b");
    table().renew(crashed);
    Sql.run(dataSource(), "UPDATE memberlist_seeds SET expires_at = 0");
    Sql.run(dataSource(), "CREATE USER app; GRANT SELECT ON memberlist_seeds TO app");
    var limited = new PGSimpleDataSource();
    limited.setURL(((PGSimpleDataSource) dataSource()).getURL());
    limited.setUser("app");

    Instances.assertRefused(Instances.named("a", limited), "SELECT, INSERT, UPDATE and DELETE");

    Sql.run(dataSource(), "GRANT INSERT, UPDATE ON memberlist_seeds TO app");
    var table = new SeedTable(limited, properties);
    table.check();
    assertThat(table.renew(own)).containsExactly(crashed, own);
    assertThat(table.renew(own)).isEmpty();
    assertThat(log.getOut()).containsOnlyOnce("the right to DELETE");
  }

  @Test
  void anOutageStopsNeitherTheClusterNorAStartAndTheNewInstanceJoinsAfterIt(CapturedOutput log) {
    instance("a")
        .run(a -> {
          await().until(() -> !Sql.run(dataSource(), "TABLE memberlist_seeds").isEmpty());
          instance("b").run(b -> joinAfterOutage(() -> members(a), log));
        });
  }

  private void joinAfterOutage(IntSupplier members, CapturedOutput log) throws Exception {
    await().until(() -> members.getAsInt() == 2);
    server.stop();
    instance("c")
        .run(c -> {
          try {
            await().until(() -> log.getOut().split("Cannot use the table").length > 3);
            assertThat(c).hasNotFailed();
            assertThat(members.getAsInt()).isEqualTo(2);
          } finally {
            server.start();
          }
          await().until(() -> members(c) == 3 && log.getOut().contains("available again"));
        });
  }
}
