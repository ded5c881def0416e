package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.DEAD;
import static io.memberlist.NodeState.LEFT;
import static io.memberlist.NodeState.SUSPECT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.NodeState;
import io.memberlist.internal.channel.Recipients.Named;
import io.memberlist.metrics.Metric;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that was away from a sender's first message to its end hears of it from the others. */
class LossReporterTest {

  private final Network network = new Network(1);
  private final Member sender = network.join("s");
  private final Member away = network.join("away");
  private final List<Member> witnesses = List.of(network.join("v"), network.join("w"));

  private void othersLearn(String name, NodeState state) {
    witnesses.forEach(witness -> witness.learn(name, state));
    network.runSeconds(1);
  }

  private void sendDuringACut() {
    network.isolate("away");
    sender.send("x");
    network.runSeconds(1);
    othersLearn("away", SUSPECT);
  }

  private void crash() {
    sender.kill();
    othersLearn("s", DEAD);
  }

  private void heal() {
    network.heal();
    othersLearn("away", ALIVE);
  }

  @Test
  void aCrashIsReportedOnceHoweverLongTheCutLasts() {
    sendDuringACut();
    crash();
    othersLearn("away", DEAD);
    network.runSeconds(3600);
    heal();

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
    assertThat(away.logged)
        .singleElement()
        .asString()
        .containsPattern("out of its reach, as [vw] has seen");
  }

  @Test
  void aReportWaitsForAWorker() {
    sendDuringACut();
    crash();
    witnesses.forEach(witness -> witness.withoutWorkers = true);
    heal();
    network.runSeconds(10);

    witnesses.forEach(witness -> witness.withoutWorkers = false);
    network.runSeconds(2);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void aGracefulStopIsReported() {
    sendDuringACut();
    sender.stop();
    othersLearn("s", LEFT);
    heal();

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void aVerdictAfterTheReturnIsReported() {
    sendDuringACut();
    sender.kill();
    heal();
    assertThat(away.heard).isEmpty();

    othersLearn("s", DEAD);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void aSenderThatLivesDeliversInstead() {
    sendDuringACut();
    heal();
    sender.stop();
    othersLearn("s", LEFT);

    assertThat(away.heard).containsExactly("s:x");
  }

  @ParameterizedTest
  @CsvSource({"lives, 0", "stops, 1", "is replaced, 1"})
  void aWitnessIsNotBelievedIfTheSenderStillAnswers(String fate, int gaps) {
    var witness = witnesses.get(0);
    sender.channel.send("v", new byte[1]);
    network.runSeconds(1);
    witness.learn("away", DEAD);
    witness.learn("s", DEAD);

    witness.learn("away", ALIVE);
    network.runSeconds(0.45);
    if (fate.equals("stops")) {
      sender.stop();
    } else if (fate.equals("is replaced")) {
      network.start("s");
    }
    network.runSeconds(0.6);
    assertThat(away.heard).hasSize(gaps);

    witness.learn("s", ALIVE);
    away.learn("s", DEAD);
    network.runSeconds(120);
    assertThat(away.heard).hasSize(gaps);
    assertThat(network.isIdle()).isTrue();
  }

  @Test
  void aProcessThatStartedLaterIsNotTold() {
    sendDuringACut();
    crash();
    var successor = network.start("away");
    heal();

    assertThat(successor.heard).isEmpty();
  }

  @Test
  void anAbsenceLongAfterTheLastMessageCostsNoPacket() {
    sender.send("x");
    network.runSeconds(1);
    crash();
    network.runSeconds(60);
    long packets = witnesses.get(0).packets;

    othersLearn("away", SUSPECT);
    othersLearn("away", ALIVE);

    assertThat(witnesses.get(0).packets).isEqualTo(packets);
  }

  @Test
  void aWitnessThatFailsIsNoSenderThatFails() {
    sendDuringACut();
    crash();
    heal();
    away.logged.clear();

    witnesses.get(0).kill();
    away.learn("v", DEAD);
    network.runSeconds(15);

    assertThat(away.logged).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DEAD, 1.5", "LEFT, 1.5", "ALIVE, 11"})
  void aMemberThatNobodySuspectedIsToldOfAMessageForItAlone(NodeState verdict, double seconds) {
    network.isolate("away");
    sender.channel.send("away", new byte[1]);
    network.runSeconds(1);
    sender.kill();
    network.heal();
    network.runSeconds(1);
    assertThat(away.heard).isEmpty();

    away.learn("s", verdict);
    network.runSeconds(seconds);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
    assertThat(witnesses).allSatisfy(witness -> assertThat(witness.heard).isEmpty());
  }

  @Test
  void anIntroductionOutlastsACutThatBeganBeforeTheWitnessStarted() {
    network.isolate("away");
    witnesses.forEach(Member::kill);
    List.of("away", "v", "w").forEach(name -> sender.learn(name, DEAD));
    var newcomer = network.start("n");
    sender.learn("n", ALIVE);
    sender.channel.send("away", new byte[1]);
    network.runSeconds(1);
    sender.kill();
    away.learn("s", DEAD);
    network.runSeconds(3600);

    network.heal();
    newcomer.learn("away", ALIVE);
    network.runSeconds(2);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
    assertThat(away.logged).singleElement().asString().contains("has never reached it");
  }

  @Test
  void anIntroductionIsRepeatedWhenItsWitnessesHaveBeenReplaced() {
    network.isolate("away");
    sender.channel.send("away", new byte[1]);
    network.runSeconds(5);
    List.of("v", "w").forEach(network::join);
    network.runSeconds(20);
    sender.kill();
    away.learn("s", DEAD);

    network.heal();
    network.runSeconds(3);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void anIntroductionOfASenderThatGetsThroughIsNoGap() {
    network.isolate("away");
    sender.send("x");
    network.runSeconds(3);
    network.heal();
    network.runSeconds(120);

    assertThat(away.heard).containsExactly("s:x");
    assertThat(network.isIdle()).isTrue();
  }

  @Test
  void aLinkThatItsReceiverKnowsIsNotIntroducedInAShortCut() {
    sender.send("x");
    network.runSeconds(1);
    network.isolate("away");
    sender.send("y");
    network.runSeconds(0.9);

    assertThat(witnesses)
        .noneMatch(witness -> witness.session.hasLinkFrom("s", LossReporter.INTRODUCTIONS, 0));
  }

  @Test
  void aReceiverWhoseRestartTheSenderHasMissedIsTold() {
    sender.send("x");
    network.runSeconds(1);
    network.isolate("away");
    away.kill();
    var successor = network.start("away");
    network.runSeconds(0.1);
    sender.send("for the successor");
    network.runSeconds(3);
    sender.kill();
    network.heal();

    successor.learn("s", LEFT);
    network.runSeconds(3);

    assertThat(successor.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void introductionsBeyondTheBoundAreGapsAtOnce() {
    for (int session = 0; session < ExpectedLinks.MAX_LINKS + 2; session++) {
      var report = new LinkReport(session, "v", "c", 0, "away").encode(0);
      sender.session.sender().send(LossReporter.INTRODUCTIONS, new Named(List.of("away")), report);
    }
    network.runSeconds(1);

    assertThat(away.heard).containsExactly("v!SENDER_FAILED", "v!SENDER_FAILED");
  }

  @Test
  void aRepeatedIntroductionIsNotBeyondTheBound() {
    for (int i = 0; i < 2 * ExpectedLinks.MAX_LINKS; i++) {
      var report = new LinkReport(i % ExpectedLinks.MAX_LINKS, "v", "c", 0, "away").encode(0);
      sender.session.sender().send(LossReporter.INTRODUCTIONS, new Named(List.of("away")), report);
    }
    network.runSeconds(1);

    assertThat(away.heard).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowNewcomerGetsNoGapForAMessageFromBeforeItsStart(boolean senderStops) {
    sender.send("x");
    network.runSeconds(0.1);
    network.isolate("new");
    var newcomer = network.join("new");
    network.runSeconds(0.6);
    network.heal();
    network.runSeconds(0.5);
    if (senderStops) {
      sender.stop();
      newcomer.learn("s", LEFT);
    }
    network.runSeconds(120);

    assertThat(newcomer.heard).isEmpty();
    assertThat(network.isIdle()).isTrue();
  }

  @Test
  void introductionsForNamesThatAreNoMembersFillNoBacklog() {
    for (int i = 0; i < 5_000; i++) {
      var report = new LinkReport(1, "s", "c", 0, "stranger-" + i).encode(0);
      sender.session.sender().send(LossReporter.INTRODUCTIONS, new Named(List.of("v")), report);
    }
    network.runSeconds(1);

    assertThat(witnesses.get(0).statistics.get(Metric.CHANNEL_BACKLOG)).isZero();
  }

  @Test
  void anOldIntroductionReachesAMemberThatItsWitnessHearsOfLater() {
    network.runSeconds(100);
    var witness = network.start("late");
    sender.learn("late", ALIVE);
    var report = new LinkReport(1, "s", "c", 0, "away").encode(ofSeconds(50).toNanos());
    sender.session.sender().send(LossReporter.INTRODUCTIONS, new Named(List.of("late")), report);
    network.runSeconds(1);

    witness.learn("away", ALIVE);
    network.runSeconds(11);

    assertThat(away.heard).containsExactly("s!SENDER_FAILED");
  }

  @Test
  void gapsThatPileUpBeforeASlowHandlerBecomeOneForAllSenders() {
    var lane = new HandlerQueue("slow", away, away);
    away.session.handlerQueues.put("slow", lane);
    for (int session = 0; session < 2 * HandlerQueue.MAX_GAPS; session++) {
      var report = new LinkReport(session, "gone", "slow", 0, LinkReport.ANYBODY).encode(0);
      sender.session.sender().send(LossReporter.REPORTS, new Named(List.of("away")), report);
    }
    network.runSeconds(1);
    lane.start();
    network.runSeconds(1);

    assertThat(away.heard.size()).isEqualTo(HandlerQueue.MAX_GAPS + 1);
    assertThat(away.heard).endsWith("gone!SENDER_FAILED", "away!RESTARTED");
    assertThat(away.logged).last().asString().contains("4096 gaps were waiting for its handler");
  }

  @Test
  void absencesBeyondTheBoundAreCountedAndLogged() {
    for (int i = 0; i < LossReporter.MOST_REMEMBERED + 1; i++) {
      away.learn("gone-" + i, DEAD);
    }

    assertThat(away.statistics.get(Metric.CHANNEL_FORGOTTEN)).isOne();
    assertThat(away.logged).singleElement().asString().contains("remember the latest 1024");
  }

  @Test
  void absencesOfOverAnHourAgoAreForgottenQuietly() {
    for (int i = 0; i < LossReporter.MOST_REMEMBERED; i++) {
      away.learn("gone-" + i, DEAD);
    }
    network.runSeconds(3601);

    away.learn("latest", DEAD);

    assertThat(away.statistics.get(Metric.CHANNEL_FORGOTTEN)).isZero();
    assertThat(away.logged).isEmpty();
  }

  @Test
  void aMalformedReportIsLogged() {
    sender.session.sender().send(LossReporter.REPORTS, new Named(List.of("away")), new byte[9]);
    network.runSeconds(1);

    assertThat(away.heard).isEmpty();
    assertThat(away.logged).singleElement().asString().contains("malformed channel report");
  }

  @Test
  void theChannelOfReportsCannotBeOpened() {
    assertThatThrownBy(() -> away.channels.open(LossReporter.REPORTS, away))
        .hasMessageContaining("choose another name");
  }
}
