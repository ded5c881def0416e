package io.memberlist.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.node.Nodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.core.NestedExceptionUtils;

/** The properties of all sections are checked together. */
@Tag("sockets")
class OtherPropertiesTest {

  private static List<Violation> violations(String... properties) {
    var found = new ArrayList<Violation>();
    Nodes.runner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistClusterEventsAutoConfiguration.class,
                MemberlistCacheEvictionAutoConfiguration.class,
                MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues(properties)
        .run(context -> {
          var cause = NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure());
          assertThat(cause).isInstanceOf(InvalidMemberlistPropertyException.class);
          found.addAll(((InvalidMemberlistPropertyException) cause).getViolations());
        });
    return found;
  }

  @Test
  void allSectionsAtOnce() {
    assertThat(
            violations(
                "memberlist.suspicion-mult=0",
                "memberlist.cluster-events.max-size=-1B",
                "memberlist.cache-eviction.enabled=true",
                "memberlist.coordinator.settle-time=-1s",
                "memberlist.coordinator.min-members=0",
                "memberlist.discovery.port=70000",
                "memberlist.discovery.management-port=-1"))
        .containsExactlyInAnyOrder(
            new Violation("memberlist.suspicion-mult", "0", "must be at least 1"),
            new Violation("memberlist.cluster-events.max-size", "-1B", "must not be negative"),
            new Violation("memberlist.coordinator.settle-time", "-1s", "must not be negative"),
            new Violation("memberlist.coordinator.min-members", "0", "must be at least 1"),
            new Violation("memberlist.discovery.port", "70000", "must be within 1..65535"),
            new Violation("memberlist.discovery.management-port", "-1", "must be within 1..65535"));
  }

  @Test
  void sizesThatNoArrayHas() {
    assertThat(violations("memberlist.cluster-events.max-size=3GB"))
        .extracting(Violation::field)
        .containsExactly("memberlist.cluster-events.max-size");
  }
}
