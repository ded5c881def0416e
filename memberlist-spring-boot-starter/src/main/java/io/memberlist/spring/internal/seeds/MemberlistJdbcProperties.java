package io.memberlist.spring.internal.seeds;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.join.jdbc.*}: seeds from a table in the application's database. */
@ConfigurationProperties(MemberlistJdbcProperties.PREFIX)
public class MemberlistJdbcProperties implements CheckedProperties {

  static final String PREFIX = "memberlist.join.jdbc";
  static final String DEFAULT_TABLE_NAME = "memberlist_seeds";

  /** Whether instances find each other through a table in the application's DataSource. */
  private boolean enabled = false;

  /** In which databases the table is created if it is missing: "always", "embedded" or "never". */
  private InitializeSchema initializeSchema = InitializeSchema.EMBEDDED;

  /** Name of the table, which may include a schema. */
  private String tableName = DEFAULT_TABLE_NAME;

  /** How long a row is valid. Each instance renews its row three times within this time. */
  private Duration expiry = Duration.ofSeconds(20);

  /** Where a missing table is created, as in Spring Boot's {@code initialize-schema} properties. */
  public enum InitializeSchema {
    /** In every database. */
    ALWAYS,
    /** Only in an embedded database: H2 or HSQLDB in memory, or Derby. */
    EMBEDDED,
    /** Nowhere, because a migration creates the table. */
    NEVER
  }

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public InitializeSchema getInitializeSchema() {
    return initializeSchema;
  }

  public void setInitializeSchema(InitializeSchema initializeSchema) {
    this.initializeSchema = initializeSchema;
  }

  public String getTableName() {
    return tableName;
  }

  public void setTableName(String tableName) {
    this.tableName = tableName;
  }

  public Duration getExpiry() {
    return expiry;
  }

  public void setExpiry(Duration expiry) {
    this.expiry = expiry;
  }

  @Override
  public List<Violation> violations() {
    var violations =
        new PropertyViolations(PREFIX + ".").atLeast("expiry", expiry, Duration.ofSeconds(1));
    if (!tableName.matches("\\w+(\\.\\w+){0,2}")) {
      violations.refuse(
          "table-name", tableName, "must be [schema.]table, in letters, digits and underscores");
    }
    return violations.all();
  }
}
