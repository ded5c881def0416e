package io.memberlist.spring.internal.seeds;

import static io.memberlist.spring.internal.seeds.MemberlistJdbcProperties.PREFIX;

import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.autoconfigure.jdbc.MemberlistDataSource;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;

/** Auto-configuration for seeds from a table in the application's database. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnSwitch(PREFIX + ".enabled")
@ConditionalOnBean(MemberlistAutoConfiguration.class)
@EnableConfigurationProperties(MemberlistJdbcProperties.class)
@ImportRuntimeHints(MemberlistJdbcAutoConfiguration.Hints.class)
public final class MemberlistJdbcAutoConfiguration {

  MemberlistJdbcAutoConfiguration() {}

  /**
   * Creates the seed provider. Unlike Boot's schema initializers, it does not access the database
   * on creation, so the application can start while the database is down. Database migrations run
   * before it, even with lazy initialization.
   */
  @Bean
  @DependsOnDatabaseInitialization
  @Nullable JdbcSeeds memberlistJdbcSeeds(
      @MemberlistDataSource ObjectProvider<DataSource> marked,
      ObjectProvider<DataSource> all,
      ObjectProvider<FeatureNode> features,
      MemberlistProperties node,
      MemberlistJdbcProperties properties) {
    if (node.isStandalone()) {
      return null; // A row in the table would make other instances join this standalone node.
    }
    var threads = CleanThreads.withCurrentLoader();
    return new JdbcSeeds(
        new SeedTable(choose(marked, all), properties),
        () -> features.getObject().startable(),
        properties,
        task -> threads.named(features.getObject().node().config().name(), "seeds").newThread(task),
        JdbcSeeds.PATIENCE);
  }

  private static DataSource choose(
      ObjectProvider<DataSource> marked, ObjectProvider<DataSource> all) {
    var chosen = marked.getIfUnique();
    chosen = chosen == null ? all.getIfUnique() : chosen;
    if (chosen != null) {
      return chosen;
    }
    var reason =
        all.stream().findAny().isEmpty()
            ? "needs a DataSource: add spring-boot-starter-jdbc and set 'spring.datasource.url'"
            : "needs one DataSource, but there are several: mark one with @MemberlistDataSource";
    throw new InvalidMemberlistPropertyException(
        new PropertyViolations(PREFIX + ".").refuse("enabled", true, reason).all());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static final class Meters {

    /**
     * Looks up {@link JdbcSeeds} lazily, because its data source may depend on the meter registry.
     */
    @Bean
    MeterBinder memberlistJdbcMetrics(ObjectProvider<JdbcSeeds> seeds, MemberlistProperties node) {
      return registry -> {
        if (node.isStandalone()) {
          return;
        }
        var gauge =
            Gauge.builder("memberlist.join.jdbc.age", () -> seeds.getObject().ageSeconds())
                .description("Time since the table of seeds was last written and read")
                .baseUnit("seconds")
                .tag("name", "memberlist");
        node.getMetricLabels().forEach(gauge::tag);
        gauge.register(registry);
      };
    }
  }

  static final class Hints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
      hints.resources().registerPattern(SeedTable.SCHEMA);
    }
  }
}
