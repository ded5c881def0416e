package io.memberlist.spring.autoconfigure.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;

/**
 * Reads and writes the table of seeds. All times are the database's, because the clocks of hosts
 * differ. It uses plain JDBC and standard SQL, so that any {@code DataSource} will do.
 */
final class SeedTable {

  static final String SCHEMA = "io/memberlist/spring/autoconfigure/jdbc/schema.sql";

  private static final int QUERY_TIMEOUT_SECONDS = 5;

  /** A query time-out needs the server's help, so it does not end the wait for a vanished one. */
  private static final int NETWORK_TIMEOUT_MILLIS = 10_000;

  /** An instance. The address is {@code host:port}. */
  record Row(String label, String address, String name) {}

  /** The database answers, but the table cannot be read. */
  static final class UnreadableTableException extends SQLException {
    private static final long serialVersionUID = 1;

    UnreadableTableException(SQLException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  private final DataSource dataSource;
  private final MemberlistJdbcProperties properties;
  private final String table;

  SeedTable(DataSource dataSource, MemberlistJdbcProperties properties) {
    this.dataSource = dataSource;
    this.properties = properties;
    table = properties.getTableName();
  }

  /**
   * Writes an instance's row, and returns the other valid rows of its label. The write is committed
   * before the read, so of two instances that start together at least one sees the other.
   *
   * <p>An outage of the database lets the rows of living instances expire. So if no other row is
   * valid, this returns the expired ones a last time, and the instance's own.
   */
  List<Row> renew(Row own) throws SQLException {
    return connected(
        connection -> {
          long now = nowInExistingTable(connection);
          write(connection, own, now + properties.getExpiry().toMillis());
          return others(connection, own, now);
        });
  }

  /** Deletes an instance's row, unless another instance has taken over its address. */
  void delete(Row own) throws SQLException {
    var sql = "DELETE FROM %s WHERE cluster_label = ? AND address = ? AND node_name = ?";
    connected(connection -> update(connection, sql, own.label, own.address, own.name));
  }

  private void write(Connection connection, Row own, long expiresAt) throws SQLException {
    var update =
        "UPDATE %s SET node_name = ?, expires_at = ? WHERE cluster_label = ? AND address = ?";
    var insert =
        "INSERT INTO %s (node_name, expires_at, cluster_label, address) VALUES (?, ?, ?, ?)";
    Object[] values = {own.name, expiresAt, own.label, own.address};
    if (update(connection, update, values) == 0) {
      update(connection, insert, values);
    }
  }

  private List<Row> others(Connection connection, Row own, long now) throws SQLException {
    var others = new ArrayList<Row>();
    var expired = new ArrayList<Row>();
    var sql =
        "SELECT cluster_label, address, node_name, expires_at FROM %s WHERE cluster_label = ?";
    try (var query = prepare(connection, sql, own.label);
        var rows = query.executeQuery()) {
      while (rows.next()) {
        var row = new Row(rows.getString(1), rows.getString(2), rows.getString(3));
        // The label is compared again, because some databases ignore case.
        if (row.label.equals(own.label) && !row.address.equals(own.address)) {
          (rows.getLong(4) <= now ? expired : others).add(row);
        }
      }
    }
    if (!expired.isEmpty()) {
      var delete = "DELETE FROM %s WHERE cluster_label = ? AND expires_at <= ?";
      update(connection, delete, own.label, now);
      if (others.isEmpty()) {
        expired.add(own);
        return expired;
      }
    }
    return others;
  }

  private long nowInExistingTable(Connection connection) throws SQLException {
    try {
      return now(connection);
    } catch (SQLException e) {
      // Class 42 of the standard's states covers unknown tables and columns, and missing rights.
      if (e.getSQLState() == null || !e.getSQLState().matches("42.*|S000[12]")) {
        throw e;
      }
      if (!mayCreate(connection)) {
        throw new UnreadableTableException(e);
      }
    }
    try {
      update(connection, schema());
    } catch (SQLException notCreated) {
      try {
        return now(connection); // Another instance may have been faster.
      } catch (SQLException e) {
        throw new UnreadableTableException(notCreated);
      }
    }
    return now(connection);
  }

  /** Some databases select only from a table; the count yields a row even if it is empty. */
  private long now(Connection connection) throws SQLException {
    try (var query = prepare(connection, "SELECT CURRENT_TIMESTAMP, COUNT(*) FROM %s");
        var row = query.executeQuery()) {
      row.next();
      // A time without a zone must mean the same to all instances, whatever their own zones are.
      return row.getTimestamp(1, Calendar.getInstance(TimeZone.getTimeZone("UTC"), Locale.ROOT))
          .getTime();
    }
  }

  private boolean mayCreate(Connection connection) throws SQLException {
    return switch (properties.getInitializeSchema()) {
      case ALWAYS -> true;
      case NEVER -> false;
      case EMBEDDED ->
          String.valueOf(connection.getMetaData().getURL())
              .matches("jdbc:(h2:mem|hsqldb:mem|derby):.*");
    };
  }

  private static String schema() {
    try {
      return new ClassPathResource(SCHEMA, SeedTable.class.getClassLoader())
          .getContentAsString(UTF_8)
          .replace(MemberlistJdbcProperties.DEFAULT_TABLE_NAME, "%s")
          .replace(";", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int update(Connection connection, String sql, Object... values) throws SQLException {
    try (var statement = prepare(connection, sql, values)) {
      return statement.executeUpdate();
    }
  }

  private PreparedStatement prepare(Connection connection, String sql, Object... values)
      throws SQLException {
    var statement = connection.prepareStatement(sql.formatted(table));
    statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /** Commits each statement at once, and returns the connection to its pool as it was. */
  private <T> T connected(Work<T> work) throws SQLException {
    try (var connection = dataSource.getConnection()) {
      int networkTimeout = swapNetworkTimeout(connection, NETWORK_TIMEOUT_MILLIS);
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(true);
      try {
        return work.with(connection);
      } finally {
        if (!connection.isClosed()) {
          connection.setAutoCommit(autoCommit);
          swapNetworkTimeout(connection, networkTimeout);
        }
      }
    }
  }

  private static int swapNetworkTimeout(Connection connection, int millis) throws SQLException {
    try {
      int before = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, millis);
      return before;
    } catch (SQLFeatureNotSupportedException e) {
      return 0; // Embedded databases have no network.
    }
  }
}
