package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.SeedFailure;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The address of a member that is gone is given to a node of another cluster. */
class ReusedAddressTest {

  private static SimNode strangerAt(SimCluster cluster, SimNode gone) {
    var address = gone.address();
    gone.move(cluster.newAddress());
    var stranger = cluster.addNode();
    stranger.move(address);
    stranger.start();
    return stranger;
  }

  private static void assertAlone(SimCluster cluster, SimNode stranger) {
    assertThat(stranger.view().allNodes())
        .as("seed %d", cluster.seed())
        .extracting(Node::name)
        .containsExactly(stranger.name());
  }

  /** Zero seconds stands for the moment at which all have begun to suspect the member. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 10, 25, 45})
  void theStrangerHearsOfNoMemberWhileTheClusterChanges(int secondsLater) {
    for (int seed = 1; seed <= 3; seed++) {
      var cluster = SimCluster.of(seed).nodes(4).improved().joined();
      var gone = cluster.node(3);
      gone.powerOff();
      cluster.runUntil(
          () -> cluster.running().stream().allMatch(node -> node.sees(gone) != NodeState.ALIVE),
          ofMinutes(1));
      cluster.run(ofSeconds(secondsLater));
      var stranger = strangerAt(cluster, gone);

      cluster.node(1).updateNode();
      var newcomer = cluster.addNode();
      newcomer.start();
      cluster.run(ofSeconds(10));
      newcomer.join(cluster.node(0));
      cluster.run(ofMinutes(2));

      assertAlone(cluster, stranger);
      assertThat(cluster.node(0).state().members()).as("seed %d", seed).isEqualTo(4);
    }
  }

  @Test
  void theStrangerIsAskedOnlyInEveryEighthRound() {
    var cluster = SimCluster.of(1).nodes(2).improved().joined();
    cluster.node(1).kill();
    cluster.run(ofMinutes(1));
    var stranger = strangerAt(cluster, cluster.node(1));

    cluster.run(ofHours(2));

    assertAlone(cluster, stranger);
    assertThat(stranger.count(Metric.TCP_ACCEPT)).as("of 240 rounds").isBetween(30L, 36L);
    assertThat(cluster.node(0).count(Metric.REJOIN_REJECTIONS))
        .isEqualTo(stranger.count(Metric.TCP_ACCEPT));
  }

  @Test
  void theLostMemberItselfIsTakenBackWithoutUdp() {
    var cluster = SimCluster.of(1).nodes(2).improved().joined();
    var lost = cluster.node(1);
    lost.kill();
    cluster.run(ofMinutes(5));
    cluster.network().firewall(0, 1, Firewall.DROP_UDP);
    cluster.network().firewall(1, 0, Firewall.DROP_UDP);
    lost.start();

    cluster.runUntil(() -> lost.sees(cluster.node(0)) == NodeState.ALIVE, ofSeconds(34));
  }

  @Test
  void aFormerMemberIsJoinedOnlyUnderItsNameAlsoInLaterRounds() {
    var cluster = SimCluster.of(1).nodes(3).improved().started();
    var node = cluster.node(0);
    var stranger = cluster.node(1);
    var entry = "orders, \"eu\"/" + stranger.address();

    var join = node.join(List.of(FormerMember.mark(entry)), ofSeconds(10));
    cluster.run(ofMinutes(10));

    assertThat(join.result().failures()).extracting(SeedFailure::seed).containsExactly(entry);
    assertThat(join.result().failures().get(0).reason()).startsWith("no answer to this name");
    assertAlone(cluster, stranger);

    var member = cluster.node(2);
    node.join(List.of(FormerMember.mark(member.name() + "/" + member.address())), ofSeconds(10));
    cluster.runUntil(() -> node.sees(member) == NodeState.ALIVE, ofSeconds(1));
  }

  @Test
  void aConfiguredSeedIsJoinedWhoeverHasItsAddress() {
    var cluster = SimCluster.of(1).nodes(2).improved().started();
    var seed = cluster.node(0);
    var node = cluster.node(1);
    node.join(List.of(seed.name() + "/" + seed.address()), Duration.ofSeconds(10));
    cluster.awaitConverged(ofSeconds(5));
    seed.kill();
    cluster.run(ofMinutes(10));

    var replacement = strangerAt(cluster, seed);

    cluster.runUntil(() -> node.sees(replacement) == NodeState.ALIVE, ofSeconds(34));
  }
}
