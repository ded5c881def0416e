package io.memberlist.spring.autoconfigure.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.jdbc.SeedTable.Row;
import java.sql.SQLException;
import java.time.Instant;
import javax.sql.DataSource;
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

  public static final class Clock {
    public static Instant now() {
      return Instant.ofEpochSecond(1000);
    }
  }
}
