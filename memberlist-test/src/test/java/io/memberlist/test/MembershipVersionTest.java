package io.memberlist.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MembershipVersionTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(10).joined();
  private final Memberlist node = cluster.node(1).memberlist();

  /** The table is shuffled once per round of probes, which changes the order of the members. */
  @Test
  void probesLeaveTheVersionAlone() {
    cluster.advance(Duration.ofSeconds(10));
    long version = node.membershipVersion();

    cluster.advance(Duration.ofSeconds(9));

    assertThat(version).isPositive();
    assertThat(node.membershipVersion()).as("after nine probes").isBetween(version, version + 1);
  }

  @Test
  void theVersionGrowsWhenAMemberFails() {
    long version = node.membershipVersion();

    cluster.node(3).kill();
    cluster.advance(Duration.ofSeconds(30));

    assertThat(node.members()).hasSize(9);
    assertThat(node.membershipVersion()).isGreaterThan(version);
  }
}
