package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All members stop at about the same moment, and the last one to leave is the first to be gone. */
class JointStopTest {

  @ParameterizedTest
  @CsvSource({"2, 20", "3, 20", "3, 200", "5, 600"})
  void theFirstToLeaveNeitherWaitsForTheLastNorTakesItForFailed(int size, int millisApart) {
    var cluster = ChannelCluster.of(size);
    cluster.deliver(1, 100);
    var instances = cluster.deployment.instances();
    for (var instance : instances.subList(0, size - 1)) {
      instance.memberlist().leave(ofSeconds(5));
      cluster.sim.run(ofMillis(millisApart));
    }
    var first = instances.get(0);
    var last = instances.get(size - 1);
    cluster.deployment.stop(last);
    cluster.sim.run(ofMillis(1));
    var lastAsSeenByFirst = first.machine().sees(last.machine());

    long began = cluster.sim.clock().now();
    cluster.publish(1, 100);
    first.memberlist().shutdown();

    assertThat(Duration.ofNanos(cluster.sim.clock().now() - began)).isLessThan(ofMillis(100));
    assertThat(lastAsSeenByFirst).isEqualTo(NodeState.LEFT);
  }
}
