package io.memberlist.spring.internal.seeds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.internal.UntrustedText;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;

/**
 * Reads and writes the table of seeds. All times are the database's, because the clocks of hosts
 * differ. It uses plain JDBC and standard SQL, so that any {@code DataSource} will do.
 */
final class SeedTable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  static final String SCHEMA = "io/memberlist/spring/autoconfigure/jdbc/schema.sql";

  private static final int QUERY_TIMEOUT_SECONDS = 5;

  /**
   * Limits the wait for an unreachable database server. A query timeout is not enough, because it
   * relies on the server to cancel the query.
   */
  private static final int NETWORK_TIMEOUT_MILLIS = 10_000;

  /** The row of one instance. The address is {@code host:port}. */
  record Row(String label, String address, String name) {}

  /**
   * Thrown if the database is reachable, but the table is missing or the user lacks a privilege.
   */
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

  /** Whether the database stores an empty string as null, as Oracle does. */
  private volatile boolean emptyIsNull;

  /**
   * The time, in epoch milliseconds, at which the database last refused to delete expired rows.
   * Rows that had expired by then are ignored.
   */
  private volatile long undeletedUntil = Long.MIN_VALUE;

  private volatile @Nullable Row written;
  private volatile @Nullable Row shared;

  SeedTable(DataSource dataSource, MemberlistJdbcProperties properties) {
    this.dataSource = dataSource;
    this.properties = properties;
    table = properties.getTableName();
  }

  /**
   * Writes an instance's row, and returns the other valid rows of its label. The write is committed
   * before the read, so of two instances that start together at least one sees the other.
   *
   * <p>A database outage lets the rows of live instances expire. So if all other rows have expired,
   * this returns them one last time, followed by the instance's own row.
   */
  List<Row> renew(Row own) throws SQLException {
    return connected(connection -> {
      long now = nowInExistingTable(connection);
      try {
        write(connection, own, now + properties.getExpiry().toMillis());
      } catch (SQLException e) {
        throw isRefusal(e) ? new UnreadableTableException(e) : e;
      }
      return others(connection, own, now);
    });
  }

  /**
   * Tries what {@link #renew} needs, but changes no row. It creates the table if that is allowed.
   *
   * @throws UnreadableTableException if the table is missing or cannot be written. A read-only
   *     table with rows passes: instances have written them, so it is in a failover or the like.
   */
  void check() throws SQLException {
    var update = "UPDATE %s SET expires_at = 0, node_name = node_name WHERE 1 = 0";
    var insert =
        "INSERT INTO %1$s (expires_at, node_name, cluster_label, address)"
            + " SELECT expires_at, node_name, cluster_label, address FROM %1$s WHERE 1 = 0";
    connected(connection -> {
      nowInExistingTable(connection);
      try {
        return update(connection, update) + update(connection, insert);
      } catch (SQLException e) {
        boolean lasts = isRefusal(e) || (isReadOnly(e) && isEmpty(connection));
        throw lasts ? new UnreadableTableException(e) : e;
      }
    });
  }

  private boolean isEmpty(Connection connection) throws SQLException {
    try (var query = prepare(connection, "SELECT address FROM %s");
        var rows = query.executeQuery()) {
      return !rows.next();
    }
  }

  /** Deletes an instance's row, unless another instance has taken over its address. */
  void delete(Row own) throws SQLException {
    var sql = "DELETE FROM %s WHERE cluster_label = ? AND address = ? AND node_name = ?";
    connected(connection -> update(connection, sql, stored(own.label), own.address, own.name));
  }

  private void write(Connection connection, Row own, long expiresAt) throws SQLException {
    var takeOver =
        "UPDATE %s SET expires_at = ?, node_name = ? WHERE cluster_label = ? AND address = ?";
    var insert =
        "INSERT INTO %s (expires_at, node_name, cluster_label, address) VALUES (?, ?, ?, ?)";
    var extend =
        "UPDATE %s SET expires_at = ? WHERE node_name = ? AND cluster_label = ? AND address = ?";
    Object[] values = {expiresAt, own.name, stored(own.label), own.address};
    if (update(connection, extend, values) == 0) {
      if (update(connection, takeOver, values) == 0) {
        update(connection, insert, values);
      } else if (own.equals(written)) {
        warnOfSharedAddress(own);
      }
    }
    written = own;
  }

  /**
   * Warns once that another instance has overwritten this node's row. That instance must be
   * running, because a previous owner of the address would not write again.
   */
  private void warnOfSharedAddress(Row own) {
    if (!own.equals(shared)) {
      shared = own;
      log.warn(
          "Another running instance has written this node's address {} into the table of seeds {},"
              + " as containers on two Docker hosts do, so the two cannot find each other. Set"
              + " 'memberlist.advertise-addr' and 'memberlist.advertise-port' on each to where the"
              + " others can reach it",
          own.address,
          table);
    }
  }

  private List<Row> others(Connection connection, Row own, long now) throws SQLException {
    var others = new ArrayList<Row>();
    var expired = new ArrayList<Row>();
    var sql =
        "SELECT cluster_label, address, node_name, expires_at FROM %s WHERE cluster_label = ?";
    try (var query = prepare(connection, sql, stored(own.label));
        var rows = query.executeQuery()) {
      while (rows.next()) {
        // The label is compared again, because some databases ignore case.
        boolean sameLabel = stored(own.label).equals(rows.getString(1));
        var row = new Row(own.label, rows.getString(2), rows.getString(3));
        long expiresAt = rows.getLong(4);
        if (sameLabel && !row.address.equals(own.address) && expiresAt > undeletedUntil) {
          (expiresAt <= now ? expired : others).add(row);
        }
      }
    }
    if (!expired.isEmpty()) {
      deleteExpired(connection, own.label, now);
      if (others.isEmpty()) {
        expired.add(own);
        return expired;
      }
    }
    return others;
  }

  private void deleteExpired(Connection connection, String label, long now) throws SQLException {
    try {
      var sql = "DELETE FROM %s WHERE cluster_label = ? AND expires_at <= ?";
      update(connection, sql, stored(label), now);
    } catch (SQLException e) {
      if (!isRefusal(e)) {
        throw e;
      }
      if (undeletedUntil == Long.MIN_VALUE) {
        log.warn(
            "Expired rows stay in the table of seeds {}, and are ignored. Grant the database user"
                + " the right to DELETE from it: {}",
            table,
            UntrustedText.escape(e.toString()));
      }
      undeletedUntil = now;
    }
  }

  private String stored(String label) {
    return label.isEmpty() && emptyIsNull ? " " : label;
  }

  /**
   * Returns whether the error means an unknown table or column, or a missing privilege. SQLSTATE
   * class 42 is the standard for these; the other codes are from SQL Server and H2.
   */
  private static boolean isRefusal(SQLException e) {
    return String.valueOf(e.getSQLState()).matches("42.*|S000[125]|90096");
  }

  /** Returns whether the error means a read-only connection, by the standard's code or H2's. */
  private static boolean isReadOnly(SQLException e) {
    return String.valueOf(e.getSQLState()).matches("25006|90097");
  }

  private long nowInExistingTable(Connection connection) throws SQLException {
    try {
      return now(connection);
    } catch (SQLException e) {
      // An error without an SQLSTATE may also mean a missing table, because SQLite reports none.
      if (e.getSQLState() != null && !isRefusal(e)) {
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
        return now(connection); // Another instance may have just created the table.
      } catch (SQLException _) {
        throw new UnreadableTableException(notCreated);
      }
    }
    return now(connection);
  }

  /**
   * Returns the database's time in epoch milliseconds. The query names the table because some
   * databases require a FROM clause, and COUNT(*) yields a row even if the table is empty.
   */
  private long now(Connection connection) throws SQLException {
    try (var query = prepare(connection, "SELECT CURRENT_TIMESTAMP, COUNT(*), '' FROM %s");
        var row = query.executeQuery()) {
      row.next();
      // Read a timestamp without a zone as UTC, so that instances in all time zones agree.
      var now = row.getTimestamp(1, Calendar.getInstance(TimeZone.getTimeZone("UTC"), Locale.ROOT));
      emptyIsNull = row.getString(3) == null;
      return now.getTime();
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
    if (statement.getQueryTimeout() == 0) {
      statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /**
   * Runs the work in auto-commit mode, and restores the connection's settings before returning it
   * to the pool.
   */
  private <T> T connected(Work<T> work) throws SQLException {
    try (var connection = dataSource.getConnection()) {
      int networkTimeout = swapNetworkTimeout(connection, NETWORK_TIMEOUT_MILLIS);
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(true);
      try {
        return keepingQueryTimeout(connection, work);
      } finally {
        if (!connection.isClosed()) {
          connection.setAutoCommit(autoCommit);
          swapNetworkTimeout(connection, networkTimeout);
        }
      }
    }
  }

  /**
   * Runs the work, then clears the query timeout if none was set before, because H2 applies a
   * statement's timeout to the whole connection.
   */
  private static <T> T keepingQueryTimeout(Connection connection, Work<T> work)
      throws SQLException {
    try (var statement = connection.createStatement()) {
      boolean hadNone = statement.getQueryTimeout() == 0;
      try {
        return work.with(connection);
      } finally {
        if (hadNone && !connection.isClosed()) {
          statement.setQueryTimeout(0);
        }
      }
    }
  }

  /**
   * Sets the network timeout and returns the previous one. Unwraps the pooled connection, because
   * HikariCP discards a connection that reports an unsupported feature.
   */
  private static int swapNetworkTimeout(Connection pooled, int millis) throws SQLException {
    var connection =
        pooled.isWrapperFor(Connection.class) ? pooled.unwrap(Connection.class) : pooled;
    try {
      int before = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, millis);
      return before;
    } catch (SQLFeatureNotSupportedException _) {
      return 0; // Embedded databases have no network.
    }
  }
}
