package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that the members can reach never says otherwise, because that would get it restarted. */
class ReachableNodeTest {

  private SimCluster cluster;
  private Memberlist watched;

  /** The watched node joins last. The others may behave like Go programs. */
  private void start(int size, boolean improvedPeers, Duration own, Duration ofPeers) {
    var builder = SimCluster.of(1).nodes(size).withoutHash();
    cluster = (improvedPeers ? builder.improved() : builder).off();
    for (var peer : cluster.nodes().subList(1, size)) {
      peer.reconfigure(config -> config.probeInterval(ofPeers));
      peer.start();
      peer.join(cluster.node(1));
    }
    cluster.run(ofSeconds(20));
    var node = cluster.node(0);
    var improved = SimCluster.of(1).nodes(1).improved().off().node(0).config();
    watched =
        node.memberlist(
            improved.toBuilder().probeInterval(own).probeTimeout(own.dividedBy(2)).build());
    watched.start();
    node.join(cluster.node(1));
  }

  private void assertNoProblemFor(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      cluster.run(ofSeconds(1));
      assertThat(watched.problems()).as("after %d s", second).isEmpty();
    }
    assertThat(watched.numMembers()).isEqualTo(cluster.size());
  }

  @Tag("long")
  @Test
  void inALargeCluster() {
    start(150, true, ofSeconds(1), ofSeconds(1));

    assertNoProblemFor(ofMinutes(3));
  }

  @ParameterizedTest
  @CsvSource({"true, 20", "true, 3600", "false, 20", "false, 3600"})
  void afterASleep(boolean improvedPeers, int seconds) {
    start(5, improvedPeers, ofSeconds(1), ofSeconds(1));
    cluster.run(ofSeconds(10));

    cluster.node(0).pause(ofSeconds(seconds));

    assertNoProblemFor(ofSeconds(seconds).plusMinutes(3));
  }

  @Test
  void amongMembersThatProbeFarLessOftenUntilTheyCannotReachIt() {
    start(12, false, ofMillis(250), ofSeconds(5));
    cluster.run(ofMinutes(1));

    assertNoProblemFor(ofMinutes(30));

    for (int peer = 1; peer < cluster.size(); peer++) {
      cluster.network().firewall(peer, 0, Firewall.DROP);
    }
    cluster.runUntil(() -> !watched.problems().isEmpty(), ofMinutes(20));
    assertThat(watched.problems()).map(Problem::code).containsExactly(Problem.Code.UNREACHABLE);
  }
}
