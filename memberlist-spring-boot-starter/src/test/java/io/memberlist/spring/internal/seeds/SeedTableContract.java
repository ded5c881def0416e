package io.memberlist.spring.internal.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.spring.internal.seeds.MemberlistJdbcProperties.InitializeSchema;
import io.memberlist.spring.internal.seeds.SeedTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What the table of seeds does in every database. */
abstract class SeedTableContract {

  private static final Row A = new Row("prod", "10.0.0.1:7946", "a");
  private static final Row B = new Row("prod", "[2001:db8::2]:7946", "b");

  final MemberlistJdbcProperties properties = new MemberlistJdbcProperties();

  abstract DataSource dataSource();

  @BeforeEach
  void startWithoutTable() throws SQLException {
    Sql.run(dataSource(), "DROP TABLE IF EXISTS memberlist_seeds");
    properties.setInitializeSchema(InitializeSchema.ALWAYS);
  }

  SeedTable table() {
    return new SeedTable(dataSource(), properties);
  }

  private List<String> names() throws SQLException {
    return Sql.run(dataSource(), "SELECT node_name FROM memberlist_seeds ORDER BY node_name");
  }

  @Test
  void anInstanceSeesTheOthersOfItsLabelOnly() throws SQLException {
    var unlabelled = new Row("", "10.0.0.3:7946", "c");
    table().renew(new Row("Prod", A.address(), "other"));
    table().renew(unlabelled);

    assertThat(table().renew(A)).isEmpty();
    assertThat(table().renew(B)).containsExactly(A);
    assertThat(table().renew(A)).containsExactly(B);
    assertThat(table().renew(new Row("", "10.0.0.4:7946", "d"))).containsExactly(unlabelled);
  }

  @Test
  void anExpiredRowIsALastResortOnceAndThenGoneUntilItsInstanceRenewsIt() throws SQLException {
    table().renew(A);
    Sql.run(dataSource(), "UPDATE memberlist_seeds SET expires_at = expires_at - 20000");

    assertThat(table().renew(B)).containsExactly(A, B);
    assertThat(table().renew(B)).isEmpty();
    assertThat(names()).containsExactly("b");
    table().renew(A);
    assertThat(table().renew(B)).containsExactly(A);
  }

  /** Some databases give their local time, which jumps by an hour when the clocks change. */
  @ParameterizedTest
  @ValueSource(ints = {3_600_000, -3_600_000})
  void instancesFindEachOtherAfterAJumpOfTheClock(int millis) throws SQLException {
    table().renew(A);
    Sql.run(dataSource(), "UPDATE memberlist_seeds SET expires_at = expires_at + " + millis);

    assertThat(table().renew(B)).contains(A);
    assertThat(table().renew(A)).containsExactly(B);
    assertThat(table().renew(B)).containsExactly(A);
  }

  @Test
  void anExpiredRowIsIgnoredBesideAValidOne() throws SQLException {
    table().renew(A);
    table().renew(B);
    Sql.run(dataSource(), "UPDATE memberlist_seeds SET expires_at = 0 WHERE node_name = 'a'");

    assertThat(table().renew(new Row("prod", "10.0.0.3:7946", "c"))).containsExactly(B);
  }

  @Test
  void theNextInstanceAtAnAddressTakesOverItsRow() throws SQLException {
    var successor = new Row(A.label(), A.address(), "successor");
    table().renew(A);
    table().renew(successor);
    table().delete(A);

    assertThat(table().renew(B)).containsExactly(successor);
    table().delete(successor);
    assertThat(names()).containsExactly("b");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void twoRunningInstancesWithOneAddressAreToldWhatToSet(CapturedOutput log) throws SQLException {
    var first = table();
    first.renew(A);
    first.renew(A);
    table().renew(new Row(A.label(), A.address(), "twin"));
    assertThat(log.getOut()).as("it may be a successor").doesNotContain("advertise-addr");

    first.renew(A);

    assertThat(log.getOut()).contains(A.address(), "memberlist.advertise-addr");
  }

  @Test
  void instancesInDifferentTimeZonesAgreeOnWhatHasExpired() throws SQLException {
    var zone = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("America/Los_Angeles"));
      table().renew(A);
      TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
      assertThat(table().renew(B)).containsExactly(A);
      TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
      assertThat(table().renew(new Row("prod", "10.0.0.3:7946", "c"))).hasSize(2);
    } finally {
      TimeZone.setDefault(zone);
    }
  }

  @Test
  void ofAnyTwoInstancesThatCreateTheTableTogetherOneSeesTheOther() throws Exception {
    var rows =
        IntStream.range(0, 6).mapToObj(i -> new Row("", "10.0.0." + i + ":1", "n" + i)).toList();
    var together = new CyclicBarrier(rows.size());
    var starts = new ArrayList<Callable<List<Row>>>();
    for (var row : rows) {
      starts.add(() -> {
        together.await();
        return table().renew(row);
      });
    }
    var threads = Executors.newCachedThreadPool();
    var seen = threads.invokeAll(starts);
    threads.shutdown();

    for (int i = 0; i < rows.size(); i++) {
      for (int j = 0; j < i; j++) {
        assertThat(
                seen.get(i).get().contains(rows.get(j)) || seen.get(j).get().contains(rows.get(i)))
            .as("%d and %d", i, j)
            .isTrue();
      }
    }
  }

  @Test
  void aPoolWithoutAutoCommitGetsItsConnectionBackAsItWas() throws SQLException {
    try (var connection = dataSource().getConnection()) {
      connection.setAutoCommit(false);
      var pooled = mock(Connection.class, delegatesTo(connection));
      doNothing().when(pooled).close();
      var pool = mock(DataSource.class);
      when(pool.getConnection()).thenReturn(pooled);

      new SeedTable(pool, properties).renew(A);

      assertThat(connection.getAutoCommit()).isFalse();
      assertThat(connection.getNetworkTimeout()).isZero();
      assertThat(table().renew(B)).containsExactly(A);
    }
  }

  /** The statements are the released format, which every later version has to work with. */
  @Test
  void aTableAndARowOfTheDocumentedFormatAreUsed() throws SQLException {
    properties.setInitializeSchema(InitializeSchema.NEVER);
    assertThatExceptionOfType(SeedTable.UnreadableTableException.class)
        .isThrownBy(() -> table().renew(B));

    Sql.run(
        dataSource(),
        "CREATE TABLE memberlist_seeds (cluster_label VARCHAR(255) NOT NULL, address VARCHAR(64)"
            + " NOT NULL, node_name VARCHAR(255) NOT NULL, expires_at NUMERIC(19) NOT NULL,"
            + " PRIMARY KEY (cluster_label, address))");
    Sql.run(
        dataSource(),
        "INSERT INTO memberlist_seeds VALUES ('prod', '10.0.0.1:7946', 'a', 32503680000000)");

    assertThat(table().renew(B)).containsExactly(A);
  }

  @Test
  void theCheckCreatesTheTableAndChangesNoRow() throws SQLException {
    table().check();
    assertThat(names()).isEmpty();
    table().renew(A);

    table().check();

    assertThat(table().renew(B)).containsExactly(A);
    assertThat(names()).containsExactly("a", "b");
  }

  @Test
  void theTableCanHaveAnotherNameAndSchema() throws SQLException {
    Sql.run(dataSource(), "CREATE SCHEMA ops");
    properties.setTableName("ops.peers");

    table().renew(A);

    assertThat(Sql.run(dataSource(), "SELECT address FROM ops.peers")).containsExactly(A.address());
  }
}
