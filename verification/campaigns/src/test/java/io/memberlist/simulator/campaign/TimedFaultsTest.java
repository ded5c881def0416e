package io.memberlist.simulator.campaign;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.simulator.SimCluster;
import org.junit.jupiter.api.Test;

class TimedFaultsTest {

  private final SimCluster cluster = SimCluster.of(1).nodes(3).off();
  private final TimedFaults cuts = new TimedFaults(cluster.clock(), cluster.network()::heal);

  @Test
  void theEndOfOneCutLeavesTheOthersInForce() {
    var network = cluster.network();
    cuts.add(() -> network.isolate(0), ofSeconds(40));
    cuts.add(() -> network.isolate(1), ofSeconds(5));

    cluster.run(ofSeconds(39));
    assertThat(network.isCut(1, 2)).isFalse();
    assertThat(network.isCut(0, 2)).isTrue();
    assertThat(network.isCut(0, 1)).as("the link that both have cut").isTrue();

    cluster.run(ofSeconds(1));
    assertThat(network.isCut(0, 1)).isFalse();
  }

  @Test
  void noCutComesBackAfterTheEnd() {
    cuts.add(() -> cluster.network().isolate(0), ofSeconds(40));
    cuts.add(() -> cluster.network().isolate(1), ofSeconds(5));

    cuts.end();
    cluster.run(ofSeconds(10));

    assertThat(cluster.network().isCut(0, 2)).isFalse();
  }
}
