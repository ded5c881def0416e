package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Keyring;
import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts, rollouts and stops log nothing above INFO, and the failures that resemble them do. */
class LogLevelsTest {

  private record Line(SimNode node, LogEvent event) {}

  private final List<Line> lines = new ArrayList<>();
  private SimCluster cluster;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private void observe(SimCluster observed) {
    cluster = observed;
    cluster.observe(
        new NodeObserver() {
          @Override
          public void log(long now, SimNode node, LogEvent line) {
            lines.add(new Line(node, line));
          }
        });
  }

  private static SimClusterBuilder nodes(int number, long seed) {
    return SimCluster.of(seed).nodes(number).improved();
  }

  /** Returns the lines of these nodes from that level up, each with its level in front. */
  private List<String> logged(Level least, List<SimNode> nodes) {
    return lines.stream()
        .filter(line -> nodes.contains(line.node) && line.event.level().compareTo(least) >= 0)
        .map(line -> line.event.level() + " " + line.event.text())
        .distinct()
        .toList();
  }

  private List<String> warnings() {
    return logged(Level.WARN, cluster.nodes());
  }

  private void leave(SimNode node) {
    cluster.runUntil(node.leave()::done, ofSeconds(5));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nodesThatStartUnderOneDefaultNameAreRenamedQuietly(long seed) {
    observe(nodes(3, seed).config(c -> c.nameUnlessTaken("laptop")).started());

    cluster.node(1).join(cluster.node(0));
    cluster.run(ofMillis(seed % 2 * 500));
    cluster.node(2).join(cluster.node(0));
    cluster.run(ofMinutes(1));

    assertThat(cluster.nodes()).allMatch(node -> node.view().members().size() == 3);
    assertThat(logged(Level.INFO, cluster.nodes())).noneMatch(line -> line.contains("unique name"));
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aNewcomerThatInsistsOnATakenNameIsWarnedOf(int holder) {
    observe(nodes(2, 1).config((i, c) -> c.nameUnlessTaken("name-" + i)).joined());
    var newcomer = cluster.addNode();
    newcomer.reconfigure(c -> c.name("name-" + holder));
    newcomer.start();

    newcomer.join(cluster.node(0));
    cluster.run(ofSeconds(6));

    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("WARN " + newcomer.address() + " claims the name name-" + holder);
  }

  @Test
  void aSeedThatStartsLaterIsNoWarningButAMisspeltOneIs() {
    observe(nodes(2, 1).started());
    var later = "n0000002.test";

    cluster.node(1).join(List.of(cluster.node(0).hostName(), later, "misspelt"), ofSeconds(10));
    cluster.run(ofSeconds(20));
    assertThat(warnings()).isEmpty();
    assertThat(logged(Level.INFO, cluster.nodes())).anyMatch(line -> line.contains(later));

    cluster.addNode().start();
    cluster.run(ofSeconds(20));
    assertThat(warnings()).singleElement().asString().startsWith("WARN The seed misspelt is");
  }

  /** A newcomer repeats its push/pull a little later, when its seed has gone. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aRolloutToNewMachinesIsQuiet(long seed) {
    observe(nodes(3, seed).joined());

    for (var old : List.copyOf(cluster.nodes())) {
      var replacement = cluster.addNode();
      replacement.start();
      cluster.runUntil(replacement.join(old)::done, ofSeconds(5));
      leave(old);
      if (seed % 2 == 0) {
        old.kill();
      } else {
        old.powerOff();
      }
      cluster.run(ofSeconds(12));
    }
    cluster.run(ofMinutes(2));

    assertThat(logged(Level.INFO, cluster.nodes())).anyMatch(l -> l.contains("Push/pull with"));
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRolloutOnTheSameMachinesIsQuiet(long seed) {
    observe(nodes(3, seed).joined());

    for (var node : cluster.nodes()) {
      leave(node);
      node.kill();
      cluster.run(ofSeconds(4 * seed));
      node.start();
      node.join(cluster.nodes().toArray(SimNode[]::new));
      cluster.run(ofSeconds(5));
    }
    cluster.run(ofMinutes(2));

    assertThat(cluster.converged()).isTrue();
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nodesThatLeaveTogetherDoNotWaitForEachOther(long seed) {
    observe(nodes(3, seed).joined());

    var leaves = cluster.nodes().stream().map(SimNode::leave).toList();
    cluster.run(ofSeconds(1));

    assertThat(leaves).allMatch(leave -> leave.done());
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeThatHasLeftDoesNotWarnOfThoseThatStopLater(long seed) {
    observe(nodes(3, seed).joined());
    leave(cluster.node(0));

    for (var node : cluster.nodes().subList(1, 3)) {
      leave(node);
      node.kill();
    }
    cluster.run(ofMinutes(1));

    assertThat(warnings()).isEmpty();
  }

  @Test
  void aKilledMemberIsAWarningOnEveryOther() {
    observe(nodes(3, 1).joined());

    cluster.node(2).kill();
    cluster.run(ofMinutes(2));

    for (var node : cluster.running()) {
      assertThat(logged(Level.WARN, List.of(node)))
          .containsExactly("WARN Node " + cluster.node(2).name() + " failed");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMemberAtABreakpointCausesNoErrorAndNoOtherWarningThanItsFailure(long seed) {
    observe(nodes(3, seed).config(c -> c.pushPullInterval(ofSeconds(2))).joined());

    cluster.node(2).pause(ofSeconds(2 * seed));
    cluster.run(ofMinutes(2));

    assertThat(logged(Level.WARN, cluster.nodes().subList(0, 2)))
        .isSubsetOf("WARN Node " + cluster.node(2).name() + " failed");
    assertThat(logged(Level.ERROR, cluster.nodes())).isEmpty();
  }

  @Test
  void udpIsCalledBlockedOnlyWhenItFailsAgainAndAgain() {
    observe(nodes(2, 1).joined());
    var first = cluster.node(0);

    for (int i = 0; i < 5; i++) {
      cluster.network().firewall(0, 1, Firewall.DROP_UDP);
      cluster.runUntil(() -> first.count(Metric.MEMBERS_STREAM_ONLY) == 1, ofSeconds(5));
      cluster.network().removeFirewalls();
      cluster.run(ofSeconds(5));
    }
    assertThat(warnings()).isEmpty();

    cluster.network().firewall(0, 1, Firewall.DROP_UDP);
    cluster.run(ofSeconds(8));
    assertThat(logged(Level.WARN, List.of(first)))
        .singleElement()
        .asString()
        .matches("WARN Reached .* is UDP blocked\\?");
  }

  @Test
  void aLivingMemberThatRefusesConnectionsIsAWarning() {
    observe(nodes(2, 1).joined());

    cluster.network().firewall(0, 1, Firewall.REJECT_TCP);
    cluster.run(ofMinutes(2));

    assertThat(cluster.node(0).sees(cluster.node(1))).isEqualTo(NodeState.ALIVE);
    assertThat(warnings()).singleElement().asString().matches("WARN Reached .* is TCP blocked\\?");
  }

  @Test
  void aMemberWithAnotherKeyIsStillAnError() {
    var key = new byte[16];
    var other = new byte[32];
    observe(
        nodes(2, 1)
            .config(c -> c.keyring(Keyring.of(key)).pushPullInterval(ofSeconds(1)))
            .joined());
    var keyring = cluster.node(1).config().keyring();

    keyring.add(other);
    keyring.use(other);
    keyring.remove(key);
    cluster.run(ofSeconds(10));

    assertThat(logged(Level.ERROR, cluster.nodes()))
        .anyMatch(line -> line.startsWith("ERROR Refused stream from"))
        .anyMatch(line -> line.matches("ERROR (Push/pull with|Stream ping of) .* decrypt .*"));
  }
}
