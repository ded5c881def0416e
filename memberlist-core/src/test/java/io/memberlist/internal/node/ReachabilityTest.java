package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Problem;
import io.memberlist.internal.node.TestCluster.Host;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose probes are answered, but which nobody probes. */
class ReachabilityTest {

  private final TestCluster cluster = new TestCluster();
  private final Host local = cluster.start(1);
  private final Host peer = cluster.start(2);
  private final Host other = cluster.start(3);

  @BeforeEach
  void sixtyProbesAreNotReturned() {
    peer.join(1);
    other.join(1);
    for (int i = 0; i < 60; i++) {
      local.node.reachability.onProbeAnswered();
    }
  }

  @Test
  void itIsAProblemUntilAMemberProbesIt() {
    assertThat(local.node.problems())
        .extracting(Problem::code)
        .containsExactly(Problem.Code.UNREACHABLE);
    assertThat(local.logged)
        .filteredOn(line -> line.startsWith("WARN"))
        .singleElement()
        .asString()
        .contains("10.0.0.1:7946", "memberlist.advertise-network");

    cluster.runSeconds(3);

    assertThat(local.node.problems()).isEmpty();
  }

  @Test
  void itIsNoProblemAfterItHasLeft() {
    peer.kill();
    other.kill();
    local.leave();

    assertThat(local.node.problems()).isEmpty();
  }

  @Test
  void itIsNoProblemOnceItIsAlone() {
    peer.kill();
    other.kill();
    cluster.runSeconds(60);

    assertThat(local.node.problems()).isEmpty();
  }
}
