package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A killed member returns under its name at another address, as a pod of a StatefulSet does. */
class ReservedNameTest {

  private static final Duration RESERVED = ofSeconds(10);
  private static final Duration LISTED = ofSeconds(5);

  /** Has no periodic push/pulls, so that only those of a join count and can help. */
  private static SimCluster cluster(long seed, int size) {
    var cluster =
        SimCluster.of(seed)
            .nodes(size)
            .improved()
            .config(config ->
                config
                    .deadNodeReclaimTime(RESERVED)
                    .pushPullInterval(Duration.ZERO)
                    .rejoin(config.build().rejoin().withEnabled(false)))
            .started();
    cluster.nodes().stream().skip(1).forEach(node -> node.join(cluster.node(0)));
    cluster.awaitConverged(ofMinutes(1));
    cluster.run(ofSeconds(10));
    return cluster;
  }

  private static void returnElsewhere(SimCluster cluster, SimNode node, SimNode... seeds) {
    node.move(cluster.newAddress());
    node.start();
    node.join(seeds);
  }

  private static boolean lists(SimNode member, SimNode node) {
    return member.view().members().stream()
        .anyMatch(
            each -> each.name().equals(node.name()) && each.addressText().equals(addressOf(node)));
  }

  private static String addressOf(SimNode node) {
    return node.address().toString();
  }

  private static void awaitListed(SimCluster cluster, SimNode node, Duration limit) {
    cluster.runUntil(() -> cluster.running().stream().allMatch(each -> lists(each, node)), limit);
  }

  private static long pushPullsWithin(Duration time, SimCluster cluster, SimNode node) {
    long before = node.count(Metric.TCP_CONNECT);
    cluster.run(time);
    return node.count(Metric.TCP_CONNECT) - before;
  }

  @ParameterizedTest
  @CsvSource({"2, false", "2, true", "3, false", "3, true", "16, false", "16, true"})
  void allListItWithinFiveSecondsAfterTheReservation(int size, boolean powerOff) {
    for (int run = 0; run < 12; run++) {
      var cluster = cluster(run + 1, size);
      var seed = cluster.node(0);
      var node = cluster.node(1);
      long[] diedAt = {-1};
      cluster.observe(
          new NodeObserver() {
            @Override
            public void log(long now, SimNode member, LogEvent line) {
              if (diedAt[0] < 0 && line.text().equals("Node " + node.name() + " failed")) {
                diedAt[0] = now;
              }
            }
          });
      if (powerOff) {
        node.powerOff();
      } else {
        node.kill();
      }
      cluster.run(ofMillis(700L * run));

      returnElsewhere(cluster, node, seed);

      cluster.runUntil(() -> diedAt[0] >= 0, ofMinutes(1));
      cluster.run(RESERVED.minusNanos(cluster.clock().now() - diedAt[0]));
      assertThat(cluster.running()).filteredOn(each -> lists(each, node)).containsExactly(node);
      awaitListed(cluster, node, LISTED);
      cluster.run(ofSeconds(20));
      assertThat(pushPullsWithin(ofMinutes(2), cluster, node)).isZero();
    }
  }

  @Test
  void membersThatAreNewerThanTheReservationDoNotHideIt() {
    for (int run = 1; run <= 10; run++) {
      var cluster = cluster(run, 2);
      var seed = cluster.node(0);
      var node = cluster.node(1);
      node.kill();
      cluster.runUntil(() -> seed.sees(node) == NodeState.DEAD, ofMinutes(1));
      for (int i = 0; i < 4; i++) {
        var newer = cluster.addNode();
        newer.start();
        newer.join(seed);
      }
      cluster.run(ofSeconds(1));

      returnElsewhere(cluster, node, cluster.node(2), seed);

      awaitListed(cluster, node, RESERVED.minusSeconds(1).plus(LISTED));
    }
  }

  @Test
  void aLivingMemberKeepsItsNameAndTheClaimEndsWithOneWarning() {
    var cluster = cluster(1, 3);
    var holder = cluster.node(1);
    var claimant = cluster.addNode();
    claimant.reconfigure(config -> config.name(holder.name()));
    cluster.network().partition(List.of(holder.number()), List.of(claimant.number()));
    var warnings = new ArrayList<String>();
    cluster.observe(
        new NodeObserver() {
          @Override
          public void log(long now, SimNode node, LogEvent line) {
            if (node.equals(claimant) && line.level() == Level.WARN) {
              warnings.add(line.text());
            }
          }
        });
    claimant.start();
    claimant.join(cluster.node(0));

    for (int second = 0; second < 180; second++) {
      cluster.run(ofSeconds(1));
      assertThat(List.of(cluster.node(0), cluster.node(2))).allMatch(each -> lists(each, holder));
    }

    assertThat(claimant.count(Metric.TCP_CONNECT)).as("two of the join, and 60").isEqualTo(62);
    assertThat(pushPullsWithin(ofHours(1), cluster, claimant)).isZero();
    assertThat(warnings).filteredOn(text -> text.contains("still do not list")).hasSize(1);
  }

  @Test
  void aNodeThatLeavesStopsClaimingTheName() {
    var cluster = cluster(1, 3);
    var node = cluster.node(1);
    node.kill();
    cluster.run(ofSeconds(1));
    returnElsewhere(cluster, node, cluster.node(0));
    cluster.run(ofSeconds(4));

    node.leave();

    assertThat(pushPullsWithin(ofMinutes(2), cluster, node)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"new", "left and moved", "killed and stayed"})
  void anOrdinaryJoinHasOnlyItsTwoPushPulls(String history) {
    var cluster = cluster(1, 3);
    var node = history.equals("new") ? cluster.addNode() : cluster.node(1);
    if (history.equals("left and moved")) {
      cluster.runUntil(node.leave()::done, ofSeconds(5));
      node.kill();
      node.move(cluster.newAddress());
    } else if (history.equals("killed and stayed")) {
      node.kill();
    }
    cluster.run(ofSeconds(3));
    node.start();
    long before = node.count(Metric.TCP_CONNECT);

    node.join(cluster.node(0));
    cluster.run(ofMinutes(3));

    assertThat(node.count(Metric.TCP_CONNECT) - before).isEqualTo(2);
    assertThat(node.incarnation()).isEqualTo(history.equals("new") ? 1 : 2);
    assertThat(cluster.converged()).isTrue();
  }
}
