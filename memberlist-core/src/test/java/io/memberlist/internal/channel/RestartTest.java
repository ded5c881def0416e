package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.LEFT;
import static io.memberlist.internal.channel.Member.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A receiver is restarted under its name: each start gets what was sent since it began. */
class RestartTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  @BeforeEach
  void exchangeFirstMessage() {
    a.send("first");
    network.runSeconds(3);
    b.heard.clear();
  }

  @Test
  void aNewProcessUnderAnOldNameGetsNothingThatWasForItsPredecessor() {
    b.kill();
    a.send("for the old one");
    network.runSeconds(1);
    var successor = network.start("b");
    network.runSeconds(0.01);

    a.send("for the new one");
    network.runSeconds(1);

    assertThat(successor.heard).containsExactly("a:for the new one");
  }

  @Test
  void aMessageAtTheMomentOfARestartIsNotDeliveredToBothProcesses() {
    network.packetsBlocked = (from, to) -> from.equals("b");
    a.send("x");
    network.runSeconds(0.0005);
    var successor = network.start("b");
    network.heal();
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(successor.heard).containsExactly("a!DROPPED");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100, 400, 1000, 1500, 2000, 2500, 3000, 3500})
  void aGracefulRestartUnderABusySenderIsNoGap(int startsAt) {
    leave();
    a.send("the last that the old process confirms");
    network.runSeconds(0.01);
    b.stop();
    Member successor = null;
    for (int i = 0; i < 5000; i++) {
      successor = i == startsAt ? network.start("b") : successor;
      a.sendNumbers(i, i + 1, 10);
      network.runSeconds(0.0005);
    }
    network.runSeconds(1);

    assertThat(successor.heard.get(0)).isNotEqualTo("a!DROPPED");
    assertThat(successor.heard).endsWith(numbers("a", startsAt, 5000).toArray(String[]::new));
  }

  @Test
  void aGracefulRestartIsNoGapIfTheSenderFirstReachedThePredecessorAfterItsLeave() {
    network.runSeconds(1);
    var late = network.join("c");
    late.learn("b", LEFT);
    b.learn("b", LEFT);
    b.learn("c", ALIVE);
    b.send("while it drains");
    network.runSeconds(0.5);
    b.stop();
    network.runSeconds(0.5);

    var successor = network.start("b");
    late.send("at its start");
    network.runSeconds(1);

    assertThat(successor.heard).containsExactly("c:at its start");
  }

  @Test
  void aDistantSuccessorGetsItsFirstMessageIfItsPredecessorHasClosedItsLinks() {
    leave();
    b.stop();
    network.latency = 100_000_000;
    var successor = network.start("b");
    network.runSeconds(0.01);

    a.send("x");
    network.runSeconds(2);

    assertThat(successor.heard).containsExactly("a:x");
  }

  @Test
  void aNodeThatLeavesAndStartsAgainAtOnceGetsNoMessageTwice() {
    a.learn("b", LEFT);
    network.packetsBlocked = (from, to) -> from.equals("b");
    a.send("x");
    network.runSeconds(0.0005);
    var again = network.startAgain(b);
    network.heal();
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(again.heard).containsExactly("b!RESTARTED", "a!DROPPED");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 1})
  void aSlowFirstAnswerRepeatsNothingThatAProcessGotWhileItWasLeaving(double silentSeconds) {
    a.learn("b", LEFT);
    a.send("confirmed");
    network.runSeconds(silentSeconds);
    network.packetsBlocked = (from, to) -> from.equals("b");
    network.streamsBlocked = (from, to) -> true;
    a.send("x");
    network.runSeconds(0.1);
    var successor = network.start("b");
    network.packetsBlocked = (from, to) -> false;
    network.latency = 200_000_000;
    network.runSeconds(5);

    assertThat(b.heard).containsExactly("a:confirmed", "a:x");
    assertThat(successor.heard).containsExactly("a!DROPPED");
  }

  private void leave() {
    b.learn("b", LEFT);
    a.learn("b", LEFT);
    network.runSeconds(1.1);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.001, 0.01, 0.1})
  void aQuickSuccessorRepeatsNothingWhoseReceiptWasLost(double startsAfter) {
    leave();
    network.packetsBlocked = (from, to) -> from.equals("b");
    network.streamsBlocked = (from, to) -> true;
    network.runSeconds(1);
    a.send("x");
    network.runSeconds(0.03);
    b.kill();
    network.runSeconds(startsAfter);
    var successor = network.start("b");
    network.packetsBlocked = (from, to) -> false;
    network.latency = 200_000_000;
    network.runSeconds(5);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(successor.heard).containsExactly("a!DROPPED");
  }

  @Test
  void aQuickSuccessorAloneGetsWhatWasSentAfterItsPredecessorHadClosed() {
    leave();
    b.session.sender().closeLinks();
    network.runSeconds(0.01);
    network.packetsBlocked = (from, to) -> from.equals("b");
    a.send("x");
    network.runSeconds(0.001);
    var successor = network.start("b");
    network.heal();
    network.latency = 5_000_000;
    network.runSeconds(5);

    assertThat(b.heard).isEmpty();
    assertThat(successor.heard).containsExactly("a:x");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 10, 100, 400, 1000})
  void aPredecessorThatHasClosedItsLinksCausesNoGap(int startsAt) {
    leave();
    b.stop();
    Member successor = null;
    for (int i = 0; i < 2000; i++) {
      successor = i == startsAt ? network.start("b") : successor;
      a.sendNumbers(i, i + 1, 10);
      network.runSeconds(0.0005);
    }
    network.runSeconds(1);

    assertThat(a.heard).isEmpty();
    assertThat(successor.heard)
        .doesNotContain("a!DROPPED")
        .endsWith(numbers("a", startsAt, 2000).toArray(String[]::new));
  }

  private void sendBeforeASuccessorStarts() {
    b.kill();
    a.learn("b", LEFT);
    network.runSeconds(10);
    a.send("before the start");
    network.runSeconds(1.5);
    network.streamsBlocked = (from, to) -> true;
  }

  @Test
  void aSecondSlowAnswerReplaysNothingThatTheFirstHasRuledOut() {
    sendBeforeASuccessorStarts();
    network.latency = 600_000_000;
    var successor = network.join("b");
    a.send("x");
    network.runSeconds(1.1);
    network.latency = 2_000_000_000;
    network.runSeconds(40);

    assertThat(successor.heard).containsExactly("a:x");
  }

  @Test
  void twoVerySlowAnswersInARowReplayNothing() {
    sendBeforeASuccessorStarts();
    network.latency = 2_200_000_000L;
    var successor = network.join("b");
    a.send("x");
    network.runSeconds(10);
    network.latency = Network.LATENCY;
    network.runSeconds(10);

    assertThat(successor.heard).containsExactly("a:x");
  }

  @Test
  void aStoppingSenderWaitsForASuccessorThatItHasHeardButDoesNotList() {
    a.learn("b", LEFT);
    b.stop();
    network.runSeconds(0.01);
    var successor = network.start("b");
    successor.learn("a", ALIVE);
    network.runSeconds(0.01);
    a.send("1");
    network.runSeconds(0.01);

    network.isolate("b");
    network.after(100_000_000, network::heal);
    a.send("2");
    a.stop();
    successor.learn("a", LEFT);
    network.runSeconds(30);

    assertThat(successor.heard).containsExactly("a:1", "a:2");
  }

  /** Gossip no longer reaches a sender that has left, so it may never list the successor. */
  @Test
  void aSuccessorThatIsHeardButNotListedServesAsARelay() {
    var c = network.join("c");
    a.learn("b", LEFT);
    b.stop();
    network.runSeconds(0.01);
    var successor = network.start("b");
    successor.learn("a", ALIVE);
    successor.learn("c", ALIVE);
    network.cut((from, to) -> from.equals("a") && to.equals("c"));

    a.send("x");
    network.runSeconds(1);

    assertThat(c.heard).containsExactly("a:x");
  }

  @Test
  void aStoppingSenderDoesNotWaitForASuccessorThatFirstAnsweredAfterItsOwnLeave() {
    a.learn("b", LEFT);
    network.runSeconds(0.01);
    var successor = network.join("b");
    network.runSeconds(1);
    a.learn("b", LEFT);
    a.send("1");
    network.runSeconds(0.1);
    assertThat(successor.heard).containsExactly("a:1");
    successor.stop();
    long start = network.now;

    a.send("2");
    a.stop();

    assertThat(network.now).isEqualTo(start);
  }
}
