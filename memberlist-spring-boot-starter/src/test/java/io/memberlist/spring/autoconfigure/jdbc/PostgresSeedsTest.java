package io.memberlist.spring.autoconfigure.jdbc;

import static io.memberlist.spring.autoconfigure.jdbc.Instances.await;
import static io.memberlist.spring.autoconfigure.jdbc.Instances.members;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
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
  void byDefaultNoTableIsCreatedAndOneLineSaysWhatToDo(CapturedOutput log) {
    Instances.named("a", dataSource())
        .run(
            a -> {
              await().until(() -> log.getOut().contains("Cannot use the table of seeds"));
              assertThat(log.getOut())
                  .contains("relation \"memberlist_seeds\" does not exist")
                  .contains("'memberlist.join.jdbc.initialize-schema' to 'always'");
            });
  }

  @Test
  void anOutageStopsNeitherTheClusterNorAStartAndTheNewInstanceJoinsAfterIt(CapturedOutput log) {
    instance("a")
        .run(
            a -> {
              await().until(() -> !Sql.run(dataSource(), "TABLE memberlist_seeds").isEmpty());
              instance("b").run(b -> joinAfterOutage(() -> members(a), log));
            });
  }

  private void joinAfterOutage(IntSupplier members, CapturedOutput log) throws Exception {
    await().until(() -> members.getAsInt() == 2);
    server.stop();
    instance("c")
        .run(
            c -> {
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
