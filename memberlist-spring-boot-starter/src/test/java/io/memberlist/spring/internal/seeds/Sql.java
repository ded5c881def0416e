package io.memberlist.spring.internal.seeds;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** Databases and statements for tests. */
final class Sql {

  private Sql() {}

  /** Returns a new database in memory. */
  static DataSource h2() {
    return h2("mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  static DataSource h2(String where) {
    var dataSource = new JdbcDataSource();
    dataSource.setURL("jdbc:h2:" + where);
    return dataSource;
  }

  /** Runs a statement, and returns the first column of its result. */
  static List<String> run(DataSource dataSource, String sql) throws SQLException {
    try (var connection = dataSource.getConnection();
        var statement = connection.createStatement()) {
      var values = new ArrayList<String>();
      if (statement.execute(sql)) {
        for (var rows = statement.getResultSet(); rows.next(); ) {
          values.add(rows.getString(1));
        }
      }
      return values;
    }
  }
}
