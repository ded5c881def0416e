package io.memberlist.spring.internal.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.seeds.SeedTable.Row;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class H2SeedTableTest extends SeedTableContract {

  private final DataSource dataSource = Sql.h2();

  @Override
  DataSource dataSource() {
    return dataSource;
  }

  /** A function that replaces the built-in one puts this database's clock far behind the host's. */
  @Test
  void onlyTheClockOfTheDatabaseCounts() throws SQLException {
    var slow = Sql.h2("mem:slow;DB_CLOSE_DELAY=-1;BUILTIN_ALIAS_OVERRIDE=TRUE");
    Sql.run(slow, "CREATE ALIAS \"CURRENT_TIMESTAMP\" FOR '" + Clock.class.getName() + ".now'");
    var table = new SeedTable(slow, properties);
    var first = new Row("", "10.0.0.1:7946", "a");

    table.renew(first);

    assertThat(table.renew(new Row("", "10.0.0.2:7946", "b"))).containsExactly(first);
    assertThat(Sql.run(slow, "SELECT expires_at FROM memberlist_seeds")).containsOnly("1020000");
  }

  @Test
  void aPooledConnectionKeepsItsQueryTimeout() throws SQLException {
    for (var millis : List.of("0", "1500")) {
      var pool = JdbcConnectionPool.create((JdbcDataSource) Sql.h2());
      pool.setMaxConnections(1);
      Sql.run(pool, "SET QUERY_TIMEOUT " + millis);

      new SeedTable(pool, properties).renew(new Row("", "10.0.0.1:7946", "a"));

      var setting =
          "SELECT setting_value FROM information_schema.settings WHERE setting_name = 'QUERY_TIMEOUT'";
      assertThat(Sql.run(pool, setting)).containsExactly(millis);
      pool.dispose();
    }
  }

  @Test
  void noLabelIsNeededWhereAnEmptyStringIsNull() throws SQLException {
    var oracle = Sql.h2("mem:oracle;DB_CLOSE_DELAY=-1;MODE=Oracle");
    var first = new Row("", "10.0.0.1:7946", "a");
    var second = new Row("", "10.0.0.2:7946", "b");
    var table = new SeedTable(oracle, properties);
    table.renew(first);

    assertThat(new SeedTable(oracle, properties).renew(second)).containsExactly(first);
    table.delete(first);
    assertThat(Sql.run(oracle, "SELECT node_name FROM memberlist_seeds")).containsExactly("b");
  }

  public static final class Clock {
    public static Instant now() {
      return Instant.ofEpochSecond(1000);
    }
  }
}
