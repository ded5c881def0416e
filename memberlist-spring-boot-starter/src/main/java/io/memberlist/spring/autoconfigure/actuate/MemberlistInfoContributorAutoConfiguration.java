package io.memberlist.spring.autoconfigure.actuate;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration that adds the node to {@code /actuator/info}.
 *
 * @deprecated now part of {@link MemberlistEndpointAutoConfiguration}; retained for applications
 *     that exclude or import it directly
 */
@Deprecated(since = "1.0")
@AutoConfiguration(after = MemberlistEndpointAutoConfiguration.class)
@Import(MemberlistEndpointAutoConfiguration.class)
public final class MemberlistInfoContributorAutoConfiguration {

  /**
   * Creates the auto-configuration.
   *
   * @deprecated only Spring needs to call this constructor; import the class instead
   */
  @Deprecated(since = "1.0")
  public MemberlistInfoContributorAutoConfiguration() {}
}
