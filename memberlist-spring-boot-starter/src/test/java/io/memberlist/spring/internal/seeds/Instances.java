package io.memberlist.spring.internal.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import java.time.Duration;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Applications that have no seeds but those of their database. */
final class Instances {

  private Instances() {}

  static ApplicationContextRunner withoutDatabase() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistJdbcAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.join.jdbc.enabled=true",
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.leave.timeout=50ms",
            "memberlist.join.retry.delay=50ms",
            "memberlist.join.retry.max-delay=100ms",
            "memberlist.join.retry.jitter=0");
  }

  static ApplicationContextRunner named(String name, DataSource dataSource) {
    return withoutDatabase()
        .withBean(DataSource.class, () -> dataSource)
        .withPropertyValues("memberlist.name=" + name);
  }

  static void assertRefused(ApplicationContextRunner instance, String... words) {
    instance.run(context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .isInstanceOf(InvalidMemberlistPropertyException.class)
            .hasMessageContainingAll(words));
  }

  static int members(ApplicationContext context) {
    return context.getBean(Memberlist.class).numMembers();
  }

  /** Waits for what is bound to happen, on however busy a machine. */
  static ConditionFactory await() {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(10))
        .ignoreExceptions();
  }
}
