package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.NodeState;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code detection.maxPause}, a member that stays silent for longer is dead. */
class FrozenMemberTest {

  private static final int SEEDS = 10;

  private static SimCluster cluster(long seed, int nodes, UnaryOperator<Config.Builder> settings) {
    var cluster =
        SimCluster.of(seed)
            .nodes(nodes)
            .config(
                config -> settings.apply(config.withImprovements().detectionMaxPause(ofSeconds(4))))
            .warm();
    cluster.run(ofSeconds(3));
    return cluster;
  }

  private static long seeing(SimCluster cluster, SimNode member, NodeState state) {
    return cluster.nodes().stream().filter(node -> node.sees(member) == state).count();
  }

  /** Freezes a member, and returns the time from the first suspicion until all have it as dead. */
  private static Duration suspicion(SimCluster cluster) {
    var frozen = cluster.node(1);
    frozen.pause(ofMinutes(5));
    cluster.runUntil(() -> seeing(cluster, frozen, NodeState.SUSPECT) > 0, ofMinutes(1));
    return cluster.runUntil(
        () -> seeing(cluster, frozen, NodeState.DEAD) == cluster.size() - 1, ofMinutes(1));
  }

  private static long deaths(SimCluster cluster) {
    return cluster.nodes().stream().mapToLong(node -> node.count(Metric.MSG_DEAD)).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 32})
  void allDeclareItDeadThreeSecondsAfterTheFirstSuspicion(int nodes) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(suspicion(cluster(seed, nodes, config -> config)))
          .as("seed %d", seed)
          .isBetween(ofMillis(3000), ofMillis(3200));
    }
  }

  @Test
  void aPauseOfFourSecondsIsSurvivedEvenIfAPingIsAlreadyOnItsWay() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var cluster = cluster(seed, 8, config -> config);
      var paused = cluster.node(1);
      onNextPacketTo(cluster, paused, () -> paused.pause(ofSeconds(4)));

      cluster.run(ofSeconds(30));

      assertThat(deaths(cluster)).as("seed %d", seed).isZero();
      assertThat(paused.count(Metric.REFUTATIONS)).as("seed %d", seed).isPositive();
    }
  }

  private static void onNextPacketTo(SimCluster cluster, SimNode receiver, Runnable action) {
    cluster.observe(
        new NetworkObserver() {
          private boolean done;

          @Override
          public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
            if (!done && to.sameEndpoint(receiver.address())) {
              done = true;
              cluster.clock().after(Duration.ZERO, action);
            }
          }
        });
  }

  @Test
  void theLimitHoldsInALargeClusterAndWithLongerSuspicions() {
    assertThat(suspicion(cluster(1, 150, config -> config.suspicionMult(8))))
        .isLessThan(ofSeconds(4));
  }

  @Test
  void withTooFewHelpersTheSuspicionTimesOut() {
    assertThat(suspicion(cluster(1, 3, config -> config))).isGreaterThanOrEqualTo(ofSeconds(4));
  }

  @ParameterizedTest
  @CsvSource({"4, 4", "8, 4", "32, 6"})
  void byDefaultAPauseAsLongAsTheShortestSuspicionIsSurvived(int nodes, int seconds) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var cluster = SimCluster.of(seed).nodes(nodes).improved().warm();
      var paused = cluster.node(1);
      cluster.run(ofSeconds(3));
      onNextPacketTo(cluster, paused, () -> paused.pause(ofSeconds(seconds)));

      cluster.run(ofSeconds(15));

      assertThat(deaths(cluster)).as("seed %d", seed).isZero();
    }
  }

  @Test
  void aMemberThatIsCutOffHasNoWitnesses() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var cluster = cluster(seed, 8, config -> config);
      var cutOff = cluster.node(0);

      cluster.network().isolate(0);
      cluster.run(ofSeconds(12));

      assertThat(cutOff.count(Metric.MSG_SUSPECT)).as("seed %d", seed).isPositive();
      assertThat(cutOff.count(Metric.MSG_DEAD)).as("seed %d", seed).isZero();
    }
  }
}
