package io.memberlist.spring.internal.ui;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.ProbeTrace;
import io.memberlist.ProbeTrace.Outcome;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IncidentTrackerTest {

  private long now = 1000;
  private final ViewRecorder recorder =
      new ViewRecorder(
          new Clock() {
            @Override
            public ZoneId getZone() {
              return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
              return this;
            }

            @Override
            public Instant instant() {
              return Instant.ofEpochMilli(now);
            }
          });

  private void pass(long seconds) {
    now += seconds * 1000;
  }

  private void suspected(String name, String by) {
    recorder.notifySuspect(node(name, NodeState.SUSPECT, 1), List.of(by));
  }

  private void failed(String name) {
    recorder.notifyLeave(node(name, NodeState.DEAD, 1));
  }

  private void back(String name) {
    recorder.notifyJoin(node(name, NodeState.ALIVE, 2));
  }

  @Test
  void aCutIsAnIncidentOfItsOwnAfterARestartThatNobodyNoticed() {
    recorder.harm("b", "killed b");
    recorder.repair("b", "restarted b");
    pass(30);
    recorder.harm(null, "cut the network");
    pass(2);
    suspected("b", "a");
    failed("b");

    assertThat(recorder.allIncidents()).hasSize(2);
    assertThat(recorder.allIncidents().get(0))
        .contains("cut the network", "MISSING")
        .doesNotContain("killed");
  }

  @Test
  void anIncidentHasItsStepsInOrder() {
    suspected("b", "a");
    recorder.confirmed("b", "c", 24_000, 11_381);
    failed("b");
    recorder.everybodyKnows("b", Map.of("last", "d"), 1000);

    assertThat(recorder.allIncidents())
        .containsExactly(
            """
            {"id":1,"n":"b","open":true,"members":{"b":"MISSING"},"steps":[\
            {"t":1000,"k":"suspected","by":["a"],"incarnation":1,"n":"b"},\
            {"t":1000,"k":"confirmed","by":"c","from":24000,"to":11381,"n":"b"},\
            {"t":1000,"k":"failed","n":"b"},\
            {"t":1000,"k":"everybody-knows","last":"d","n":"b"}]}\
            """);
  }

  @Test
  void aSuspicionSaysHowLongItWillLast() {
    suspected("b", "a");
    recorder.confirmed("b", "c", 24_000, 11_381);
    recorder.changedIncidents();

    recorder.suspicionTimeout("b", 24_000);
    recorder.suspicionTimeout("unknown", 1);

    assertThat(recorder.changedIncidents())
        .singleElement()
        .asString()
        .contains("\"k\":\"suspected\",\"by\":[\"a\"],\"incarnation\":1,\"ms\":24000,\"n\":\"b\"}");
  }

  @Test
  void aProbeNobodyAnsweredIsHowAnIncidentBegins() {
    recorder.unanswered(failure("a"));
    suspected("b", "a");
    recorder.unanswered(failure("d"));

    assertThat(recorder.allIncidents())
        .containsExactly(
            """
            {"id":1,"n":"b","open":true,"members":{"b":"SUSPECT"},"steps":[\
            {"t":0,"k":"ping-unanswered","by":"a","ms":500,"n":"b"},\
            {"t":500,"k":"asked-others","via":["c","d"],"tcp":true,"nacks":1,"n":"b"},\
            {"t":1000,"k":"suspected","by":["a"],"incarnation":1,"n":"b"}]}\
            """);
  }

  @Test
  void whatIsToldLateComesWhereItBelongs() {
    suspected("b", "a");
    recorder.unanswered(failure("a"));

    assertThat(recorder.allIncidents().get(0))
        .containsSubsequence("ping-unanswered", "asked-others", "suspected");
  }

  @Test
  void anUnansweredProbeAloneIsNoIncident() {
    recorder.unanswered(failure("a"));

    assertThat(recorder.allIncidents()).isEmpty();
    recorder.notifyLeave(node("b", NodeState.LEFT, 1));
    assertThat(recorder.allIncidents().get(0)).doesNotContain("ping-unanswered");
  }

  private static TrafficMonitor.FailedProbe failure(String by) {
    var trace =
        new ProbeTrace(
            "b", Outcome.UNANSWERED, ofMillis(1000), ofMillis(500), List.of("c", "d"), 1, true);
    return new TrafficMonitor.FailedProbe(by, trace, 1000);
  }

  @Test
  void anIncidentEndsWhenTheMemberIsBackHoweverLateThatIs() {
    failed("b");
    recorder.everybodyKnows("b", Map.of("last", "d"), now);
    pass(3600);
    back("b");

    assertThat(recorder.allIncidents())
        .singleElement()
        .asString()
        .contains("\"open\":false", "\"k\":\"returned\"");
  }

  @Test
  void anIncidentEndsWhenTheMemberIsMissedNoLonger() {
    failed("b");
    pass(3600);
    recorder.expected(Set.of("b"));
    assertThat(recorder.allIncidents().get(0)).contains("\"open\":true");

    recorder.expected(Set.of());

    assertThat(recorder.allIncidents().get(0)).contains("\"open\":false", "dismissed");
  }

  @Test
  void aPartitionThatNobodyCommandedIsOneIncident() {
    for (int i = 0; i < 24; i++) {
      pass(1);
      failed("n" + i);
    }

    assertThat(recorder.allIncidents()).hasSize(1);
  }

  @Test
  void aPartitionIsOneIncident() {
    recorder.harm(null, "cut the network");
    for (int i = 0; i < 12; i++) {
      pass(1);
      suspected("n" + i, "a");
      failed("n" + i);
    }

    assertThat(recorder.allIncidents())
        .singleElement()
        .asString()
        .containsSubsequence(
            "\"text\":\"cut the network\"",
            "\"k\":\"failed\",\"n\":\"n2\",\"also\":[\"n3\",\"n4\",\"n5\",\"n6\",\"n7\",\"n8\",\"n9\",\"n10\",\"n11\"]");
  }

  @Test
  void whatACommandForTheNetworkCausesIsAnIncidentOfItsOwn() {
    failed("b");
    pass(1);
    recorder.harm(null, "cut the network");
    failed("c");

    assertThat(recorder.allIncidents()).hasSize(2);
    assertThat(recorder.allIncidents().get(0))
        .containsSubsequence("cut the network", "\"k\":\"failed\",\"n\":\"c\"");
  }

  /** The member that leaves beyond the cut is missed no longer once its goodbye gets through. */
  @Test
  void aMemberThatWasNoLongerExpectedIsBackWhenItReturns() {
    cutOff("b", "c");
    recorder.harm("b", "killed b");
    recorder.harm("c", "told c to leave");
    pass(20);
    recorder.repair("b", "restarted b");
    recorder.repair(null, "healed the network");
    back("b");
    recorder.expected(Set.of("b"));
    pass(5);
    recorder.repair("c", "restarted c");
    back("c");

    assertThat(recorder.allIncidents())
        .singleElement()
        .asString()
        .contains("\"members\":{\"b\":\"BACK\",\"c\":\"BACK\"}")
        .containsSubsequence("dismissed", "restarted c", "returned");
  }

  @Test
  void aKillRightAfterAHealBeginsAnIncident() {
    cutOff("b");
    recorder.repair(null, "healed the network");
    back("b");
    pass(2);
    recorder.harm("b", "killed b");
    suspected("b", "a");
    failed("b");

    assertThat(recorder.allIncidents()).hasSize(2);
    assertThat(recorder.allIncidents().get(0)).contains("killed b", "MISSING");
    assertThat(recorder.allIncidents().get(1)).contains("healed", "BACK").doesNotContain("killed");
  }

  @Test
  void aFailureSoonAfterAReturnBeginsAnIncident() {
    failed("b");
    back("b");
    pass(20);
    failed("b");

    assertThat(recorder.allIncidents()).hasSize(2);
  }

  @Test
  void aCutStaysOneIncidentWhateverSurroundsIt() {
    recorder.harm("b", "paused b");
    suspected("b", "a");
    recorder.notifyRecover(node("b", NodeState.ALIVE, 2));
    pass(3);
    cutOff("b");
    recorder.harm("x", "killed x");
    failed("x");
    pass(1);
    failed("c");
    pass(60);
    failed("d");
    recorder.repair(null, "healed the network");
    pass(20);
    List.of("b", "c", "d").forEach(this::back);
    suspected("y", "b");
    recorder.notifyRecover(node("y", NodeState.ALIVE, 2));

    assertThat(recorder.allIncidents()).hasSize(3);
    assertThat(recorder.allIncidents().get(1))
        .contains("cut the network", "healed the network")
        .contains("{\"b\":\"BACK\",\"c\":\"BACK\",\"d\":\"BACK\",\"y\":\"BACK\"}");
  }

  @Test
  void aRestartContinuesTheIncidentOfALeaveHoweverOld() {
    recorder.harm("b", "told b to leave");
    recorder.notifyLeave(node("b", NodeState.LEFT, 1));
    pass(600);
    recorder.repair("b", "restarted b");
    back("b");

    assertThat(recorder.allIncidents())
        .singleElement()
        .asString()
        .containsSubsequence("BACK", "told b to leave", "left", "restarted b", "returned");
  }

  private void cutOff(String... names) {
    recorder.harm(null, "cut the network");
    for (var name : names) {
      suspected(name, "a");
      failed(name);
    }
  }

  @Test
  void failuresThatLieApartAreSeveralIncidents() {
    failed("b");
    pass(60);
    failed("c");

    assertThat(recorder.allIncidents()).hasSize(2);
  }

  @Test
  void aMemberThatComesAndGoesIsOneIncidentAndCounted() {
    for (int i = 0; i < 11; i++) {
      suspected("b", "a");
      recorder.notifyRecover(node("b", NodeState.ALIVE, i + 2));
      pass(5);
    }

    assertThat(recorder.allIncidents()).hasSize(1);
    assertThat(recorder.flapping()).containsExactly(entry("b", 11));
    pass(60);
    assertThat(recorder.flapping()).isEmpty();
  }

  @Test
  void manyJoinsPushNoFailureOutOfTheTimeLine() {
    failed("b");
    for (int i = 0; i < 300; i++) {
      back("n" + i);
    }

    assertThat(recorder.since(0))
        .hasSize(100)
        .first()
        .extracting(LogEntry::kind)
        .isEqualTo("failed");
  }

  @Test
  void theLastTwentyIncidentsAndTheLast100EntriesAreKept() {
    for (int i = 0; i < 120; i++) {
      pass(60);
      failed("n" + i);
    }

    assertThat(recorder.allIncidents()).hasSize(20);
    assertThat(recorder.since(0)).hasSize(100);
    assertThat(recorder.lastSequence()).isEqualTo(120);
  }

  @Test
  void equalNeighboursOfTheTimeLineAreOne() {
    for (int i = 0; i < 40; i++) {
      recorder.notifyJoin(node("n" + i, NodeState.ALIVE, 1));
    }
    recorder.notifyLeave(node("n0", NodeState.LEFT, 1));

    assertThat(LogEntry.json(recorder.since(0), "a"))
        .isEqualTo(
            """
            [{"q":40,"t":1000,"k":"joined","count":40,"first":"n0","last":"n39","view":"a"},\
            {"q":41,"t":1000,"k":"left","n":"n0","view":"a"}]\
            """);
  }

  private static Node node(String name, NodeState state, long incarnation) {
    return new Node(
        name,
        new byte[] {127, 0, 0, 1},
        7946,
        new byte[0],
        state,
        incarnation,
        Instant.EPOCH,
        new Node.Versions(1, 5, 2, 0, 0, 0),
        null);
  }

  @Test
  void aViewThatWasKilledHasItsKillAndItsReturnAndNothingFromBetween() {
    recorder.harm("c", "killed c");
    suspected("c", "a");
    recorder.stop("a", "killed a");
    suspected("b", "a");
    failed("b");
    recorder.harm("d", "paused d");
    pass(20);
    recorder.restart("a", "restarted a");
    back("a");

    assertThat(recorder.allIncidents())
        .singleElement()
        .asString()
        .contains("\"members\":{\"a\":\"BACK\"}")
        .containsSubsequence("killed a", "restarted a", "returned")
        .containsOnlyOnce("returned");
    assertThat(recorder.since(0)).map(LogEntry::node).doesNotContain("b", "d");
  }

  @Test
  void aViewThatRestartsDuringACutKnowsOfTheCut() {
    recorder.stop("a", "told a to leave");
    recorder.harm(null, "cut the network");
    recorder.restart("a", "restarted a");
    assertThat(recorder.allIncidents().getFirst())
        .contains("\"cut\":true")
        .doesNotContain("healed");

    pass(9);
    recorder.repair(null, "healed the network");

    assertThat(recorder.allIncidents().getFirst()).contains("\"healed\":" + now);
  }
}
