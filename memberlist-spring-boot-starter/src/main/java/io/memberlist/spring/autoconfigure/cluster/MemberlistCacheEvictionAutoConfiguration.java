package io.memberlist.spring.autoconfigure.cluster;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration for cluster-wide cache eviction.
 *
 * @deprecated now part of {@link MemberlistClusterEventsAutoConfiguration}; retained for
 *     applications that exclude or import it directly
 */
@Deprecated(since = "1.0")
@AutoConfiguration(after = MemberlistClusterEventsAutoConfiguration.class)
@Import(MemberlistClusterEventsAutoConfiguration.class)
public final class MemberlistCacheEvictionAutoConfiguration {

  MemberlistCacheEvictionAutoConfiguration() {}
}
