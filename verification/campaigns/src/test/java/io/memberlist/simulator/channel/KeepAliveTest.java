package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.network.LinkConditions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a busy link keeps its connection, and when it skips the interval between batches. */
class KeepAliveTest {

  private static final int LARGE = 9_000;

  private ChannelCluster cluster = ChannelCluster.of(2);

  @AfterEach
  void nothingIsMissing() {
    cluster.check();
    assertThat(cluster.ledger.gaps()).isEmpty();
  }

  private long reused() {
    return cluster.sim.node(0).count(Metric.CHANNEL_CONNECTIONS_REUSED);
  }

  private long declined() {
    return cluster.sim.node(0).count(Metric.CHANNEL_CONNECTIONS_DECLINED);
  }

  private Duration sendConfirmed(int count) {
    var time = Duration.ZERO;
    for (int i = 0; i < count; i++) {
      cluster.publish(1, LARGE);
      time =
          time.plus(cluster.sim.runUntil(() -> cluster.publisher().backlog() == 0, ofSeconds(50)));
    }
    return time;
  }

  private void sendEvery(int millis, int count) {
    for (int i = 0; i < count; i++) {
      cluster.publish(1, LARGE);
      cluster.sim.run(ofMillis(millis));
    }
  }

  @Test
  void aPublisherThatWaitsForReceiptsDoesNotWaitForTheInterval() {
    assertThat(sendConfirmed(500).dividedBy(500)).isLessThan(ofMillis(3));
    assertThat(reused()).isGreaterThan(490);
    assertThat(declined()).isZero();
  }

  @Test
  void aSteadyFlowGathersIntoBatchesAgain() {
    sendConfirmed(10);
    sendEvery(2, 250);
    long before = reused();

    sendEvery(2, 500);

    assertThat(reused() - before).isBetween(90L, 101L);
  }

  @Test
  void occasionalBatchesKeepNoConnection() {
    sendEvery(230, 20);

    assertThat(reused() + declined()).isZero();
  }

  @Test
  void aDistantPeerGetsAConnectionForEachBatch() {
    cluster.sim.network().distance(0, 1, ofMillis(25));

    sendConfirmed(20);

    assertThat(reused() + declined()).isZero();
  }

  @Test
  void aLinkThatSlowsDownKeepsItsConnection() {
    sendConfirmed(10);
    long before = reused();
    cluster.sim.network().distance(0, 1, ofMillis(10));

    sendConfirmed(20);

    assertThat(reused() - before).isEqualTo(20);
  }

  @Test
  void anExpiredConnectionIsReplacedWithoutABackOff() {
    sendConfirmed(10);
    cluster.sim.run(ofSeconds(1));
    long before = reused();

    sendConfirmed(10);

    assertThat(reused() - before).isEqualTo(8);
    assertThat(declined()).isZero();
  }

  @Test
  void aConnectionIsReplacedEveryTenSeconds() {
    sendConfirmed(10);
    long before = reused();

    sendEvery(100, 350);

    assertThat(reused() - before).isEqualTo(350 - 3);
  }

  @Test
  void afterAnUnansweredHandshakeThePeerStaysAliveAndIsNotAskedForAWhile() {
    var sim = cluster.sim;
    sim.network().firewall(0, 1, Firewall.DROP_UDP);
    sendConfirmed(20);
    long before = reused();
    sim.network().conditions(LinkConditions.DEFAULT.withStreamLoss(1));
    sim.clock().after(ofMillis(20), () -> sim.network().conditions(LinkConditions.DEFAULT));

    assertThat(sendConfirmed(1)).isBetween(ofMillis(250), ofMillis(300));
    assertThat(sim.node(0).sees(sim.node(1))).isEqualTo(NodeState.ALIVE);

    sim.network().removeFirewalls();
    sendEvery(100, 90);
    assertThat(reused()).isEqualTo(before);
    assertThat(declined()).isGreaterThan(80);

    sendEvery(100, 20);
    assertThat(reused()).isGreaterThan(before);
  }

  @Test
  void receiversBeyondTheLimitOfIdleConnectionsGetNewOnes() {
    cluster = ChannelCluster.of(1 + 36);
    sendToEachInTurn(5);
    long before = reused();
    long declinedBefore = declined();

    sendToEachInTurn(10);

    assertThat(reused() - before).isEqualTo(10 * 32);
    assertThat(declined() - declinedBefore).isEqualTo(10 * 4);
  }

  private void sendToEachInTurn(int rounds) {
    var sim = cluster.sim;
    for (int round = 0; round < rounds; round++) {
      for (var to : sim.nodes().subList(1, sim.size())) {
        var message = cluster.ledger.message(sim.node(0), node -> node == to, LARGE);
        cluster.publisher().send(to.name(), message);
        sim.run(ofMillis(4));
      }
    }
  }

  @Test
  void aRelayedLinkKeepsTheInterval() {
    cluster = ChannelCluster.of(3);
    cluster.sim.network().partition(List.of(0), List.of(2));
    sendEvery(100, 50);

    assertThat(sendConfirmed(50).dividedBy(50)).isGreaterThan(ofMillis(9));
    assertThat(cluster.sim.node(1).count(Metric.CHANNEL_CONNECTIONS_REUSED)).isZero();
  }
}
