package io.memberlist.spring.internal.seeds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.seeds.MemberlistJdbcProperties.InitializeSchema;
import io.memberlist.spring.internal.seeds.SeedTable.Row;
import java.io.IOException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;

/** A table that a released version has filled works without a migration, and for both versions. */
class ReleasedSeedTableTest {

  private static final Row OWN = new Row("prod", "10.0.0.9:7946", "new");

  private final DataSource dataSource = Sql.h2();
  private final MemberlistJdbcProperties properties = new MemberlistJdbcProperties();
  private final SeedTable table = new SeedTable(dataSource, properties);

  @BeforeEach
  void fill() throws IOException, SQLException {
    properties.setInitializeSchema(InitializeSchema.NEVER);
    Sql.run(dataSource, new ClassPathResource("seeds-1.sql", getClass()).getContentAsString(UTF_8));
  }

  @Test
  void everyValidRowIsASeedForItsLabel() throws SQLException {
    assertThat(table.renew(OWN))
        .containsExactlyInAnyOrder(
            new Row("prod", "10.0.0.1:7946", "orders-1"),
            new Row("prod", "[2001:db8::2]:17946", "größe 2/b"));
    assertThat(table.renew(new Row("", OWN.address(), OWN.name())))
        .containsExactly(new Row("", "10.0.0.1:7946", "unlabelled"));
  }

  @Test
  void aNewRowIsValidForTheReleasedVersion() throws SQLException {
    long before = System.currentTimeMillis();
    table.renew(OWN);

    var valid =
        "SELECT address FROM memberlist_seeds WHERE cluster_label = 'prod' AND expires_at > ";
    assertThat(Sql.run(dataSource, valid + before))
        .containsExactlyInAnyOrder("10.0.0.1:7946", "[2001:db8::2]:17946", OWN.address());
  }
}
