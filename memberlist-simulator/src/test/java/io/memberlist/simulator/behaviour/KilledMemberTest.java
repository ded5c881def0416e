package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.network.Proxy;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With crash evidence, everybody knows of a killed process within half a second. */
class KilledMemberTest {

  private static final int SEEDS = 11;
  private static final Duration FAST = ofMillis(500);

  private static SimCluster cluster(long seed, int nodes) {
    var cluster = SimCluster.of(seed).nodes(nodes).improved().withoutHash().warm();
    cluster.run(ofSeconds(2));
    return cluster;
  }

  /** Kills members, and returns the time until all others have them as dead. */
  private static Duration kill(SimCluster cluster, List<SimNode> victims) {
    victims.forEach(SimNode::kill);
    return cluster.runUntil(
        () ->
            cluster.running().stream()
                .allMatch(node -> victims.stream().allMatch(v -> node.sees(v) == NodeState.DEAD)),
        ofMinutes(1));
  }

  private static Duration killOne(SimCluster cluster) {
    return kill(cluster, List.of(cluster.node((int) (cluster.seed() % cluster.size()))));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 8, 32})
  void oneIsKilled(int nodes) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(killOne(cluster(seed, nodes))).as("seed %d", seed).isLessThan(FAST);
    }
  }

  @Test
  void aQuarterIsKilledAtOnce() {
    var times = new ArrayList<Duration>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      var cluster = cluster(seed, 32);
      var order = new ArrayList<>(cluster.nodes());
      Collections.shuffle(order, new Random(seed));
      times.add(kill(cluster, order.subList(0, 8)));
    }
    Collections.sort(times);

    assertThat(times.get(SEEDS / 2)).as("median of %s", times).isLessThan(FAST);
  }

  @Test
  void theLatestOfManyNewcomersIsKilled() {
    for (int seed = 1; seed <= 3; seed++) {
      var cluster = cluster(seed, 1);
      for (int i = 1; i < 32; i++) {
        var newcomer = cluster.addNode();
        newcomer.start();
        newcomer.join(cluster.node(0));
        cluster.run(ofMillis(1500));
      }

      assertThat(kill(cluster, List.of(cluster.node(31)))).as("seed %d", seed).isLessThan(FAST);
    }
  }

  @Test
  void oneIsKilledAfterItsConnectionsWereReplaced() {
    var cluster = cluster(1, 8);
    cluster.run(ofMinutes(7));

    assertThat(killOne(cluster)).isLessThan(FAST);
  }

  @Test
  void aMinuteOfRefusalsAndLossIsForgottenSoon() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var bad = LinkConditions.DEFAULT.withLoss(0.2).withStreams(1, 0);
      var cluster = SimCluster.of(seed).nodes(8).improved().network(bad).withoutHash().warm();
      cluster.run(ofMinutes(1));
      assertThat(cluster.node(0).count(Metric.MEMBERS_UNWATCHED_UNREACHABLE)).isPositive();

      cluster.network().conditions(LinkConditions.DEFAULT);
      cluster.run(ofSeconds(80));

      assertThat(cluster.node(0).count(Metric.MEMBERS_UNWATCHED_UNREACHABLE)).isZero();
      assertThat(killOne(cluster)).as("seed %d", seed).isLessThan(FAST);
    }
  }

  @Test
  void behindAProxyThatAcceptsFirstAKillStartsASuspicionAtOnce() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      var cluster = cluster(seed, 32);
      var victim = cluster.node(0);
      cluster.network().proxy(0, Proxy.UP);

      victim.kill();
      cluster.run(ofMillis(1100));

      assertThat(cluster.running())
          .as("seed %d", seed)
          .anyMatch(node -> node.sees(victim) == NodeState.SUSPECT)
          .noneMatch(node -> node.sees(victim) == NodeState.DEAD);
    }
  }

  /** The manual names this as the one fault that imitates every sign of a crash. */
  @Test
  void aSidecarThatDiesDuringAPauseLooksLikeAKillUntilTheMemberWakes() {
    var cluster = cluster(1, 8);

    cluster.node(0).pause(ofSeconds(2));
    cluster.network().proxy(0, Proxy.DOWN);
    cluster.run(FAST);
    assertThat(cluster.node(1).sees(cluster.node(0))).isEqualTo(NodeState.DEAD);

    assertThat(cluster.awaitConverged(ofMinutes(1))).isLessThan(ofSeconds(3));
  }
}
