package io.memberlist.spring.internal.ownership;

import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.ownership.*}: keys divided among the application's instances. */
@ConfigurationProperties("memberlist.ownership")
public class MemberlistOwnershipProperties {

  /**
   * How long an instance waits before it takes over a key. News of a change must reach all
   * instances within this time.
   */
  private Duration takeoverDelay = Duration.ofSeconds(1);

  /**
   * Minimum number of instances, itself included, that an instance must reach to own keys. If this
   * is more than half of all instances, only one side of a partition can own keys.
   */
  private int minMembers = 1;

  /**
   * Name of a request header whose value is a key. The load balancer sends the request to the
   * instance that owns that key.
   */
  private @Nullable String routingHeader;

  public Duration getTakeoverDelay() {
    return takeoverDelay;
  }

  public void setTakeoverDelay(Duration takeoverDelay) {
    this.takeoverDelay = takeoverDelay;
  }

  public int getMinMembers() {
    return minMembers;
  }

  public void setMinMembers(int minMembers) {
    this.minMembers = minMembers;
  }

  public @Nullable String getRoutingHeader() {
    return routingHeader;
  }

  public void setRoutingHeader(@Nullable String routingHeader) {
    this.routingHeader = routingHeader;
  }

  /**
   * Throws if a property is invalid. This class does not implement {@code CheckedProperties}
   * because it is not a bean: it is bound only when needed.
   */
  void check() {
    var violations =
        new PropertyViolations("memberlist.ownership.")
            .notNegative("takeover-delay", takeoverDelay)
            .atLeast("min-members", minMembers, 1);
    if (takeoverDelay.compareTo(Duration.ofDays(1)) > 0) {
      violations.refuse("takeover-delay", Durations.format(takeoverDelay), "must be at most 1d");
    }
    if (!violations.all().isEmpty()) {
      throw new InvalidMemberlistPropertyException(violations.all());
    }
  }
}
