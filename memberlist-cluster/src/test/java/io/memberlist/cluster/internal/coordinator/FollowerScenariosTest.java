package io.memberlist.cluster.internal.coordinator;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an instance keeps while another has the job, and what it runs when it takes over. */
class FollowerScenariosTest extends Scene {

  @Test
  void aFollowerFreesItsSchedulerAtOnceAndLaterRunsOnlyWhatTheHolderHasNot() {
    var a = holder("a");
    var b = app("b");
    a.runs(1);
    assertThat(b.dueOnScheduler(1)).isDone();
    assertThat(b.dueOnScheduler(2)).isDone();
    b.due(3, 4);
    a.runs(2);

    a.release();

    assertThat(ran).containsExactly("b 3", "b 4");
    assertSkips();
  }

  @Test
  void aFollowerConfirmsOnlyTheFirstAnnouncementOfADueTime() {
    var a = holder("a");
    app("b");
    var c = holder("c");

    a.announce(1);
    c.announce(1);

    assertThat(a.heardAnswers.get("b").confirmed()).isTrue();
    assertThat(c.heardAnswers.get("b").confirmed()).isFalse();
  }

  @Test
  void aFollowerThatIsShuttingDownConfirmsNoRun() {
    var a = holder("a");
    var b = app("b");
    cluster.latency(ofMillis(50), ofMillis(50));

    a.announce(1);
    b.node.memberlist().shutdown();
    pass(200);

    assertThat(a.heardAnswers).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFollowerConfirmsAnEarlierDueTimeOnlyForAHolderWhoseClockIsBehind(boolean behind) {
    var a = holder("a");
    app("b");
    var c = scripted("c", it -> it.clockLeadSeconds = behind ? -90 : 0);
    a.runs(100);

    c.announce(10);

    assertThat(c.heardAnswers.get("b").confirmed()).isEqualTo(behind);
  }

  @Test
  void aRunThatAnInstanceAnnouncesAfterItsLeaveIsNotRepeated() {
    var a = holder("a");
    var b = app("b");
    b.due(1, 2);
    leave(a.node);

    a.announce(2);
    a.release();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: the instance that runs it was paused", "WARN 2: the previous coordinator");
  }

  @Test
  void whatTheHolderLeavesOutIsNotReportedASecondTime() {
    var a = holder("a");
    app("b").due(1, 2);

    a.end(2);

    assertSkips();
  }

  @Test
  void afterAFailureOnlyTheLatestDueTimeRuns() {
    var a = holder("a");
    var b = app("b");
    a.runs(1);
    b.due(2, 3);

    kill(a.node, b);
    assertSkips("WARN 2: there was no coordinator");
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 3");
  }

  @Test
  void afterAFailureTheLatestDueTimeIsOneThatWasNotLeftOut() {
    var a = holder("a");
    var b = app("b");
    kill(a.node, b);

    b.due(110);
    b.leftOut(111);
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 110");
    assertSkips("WARN 111: ");
  }

  @Test
  void aSuccessorOwesWhatItsOwnSchedulerLeftOutWhileAnotherHadTheJob() {
    adopting = true;
    var a = holder("a");
    var b = app("b");
    b.leftOut(100);

    a.release();
    b.leftOut(101);

    assertThat(ran).containsExactly("b 100");
    assertSkips("WARN 101: the scheduler was paused or busy");
  }

  @Test
  void aDueTimeWithoutWorkIsSkippedAndHoldsUpNoOther() {
    var a = holder("a");
    var b = app("b");
    a.becomes(Role.DRAINING);
    b.leftOut(1);
    b.due(2);

    a.release();

    assertThat(ran).containsExactly("b 2");
    assertSkips("WARN 1: this instance has no such job");
  }

  @Test
  void aRunThatAFailureInterruptedIsReportedOnceAndNotRepeated() {
    var a = holder("a");
    var b = app("b");
    var c = app("c");
    b.due(1);
    a.announce(1);

    kill(a.node, b);
    b.untilCoordinator();
    pass(20);
    b.stop();

    assertThat(c.coordinator.isCoordinator()).isTrue();
    assertThat(ran).isEmpty();
    assertThat(skips()).singleElement().asString().startsWith("WARN 1: ");
  }

  @Test
  void takingTheRoleDoesNotGiveUpARunOfAJobThatAnotherInstanceHas() {
    var a = holder("a");
    var b = app("b");
    var worker = scripted("worker", it -> it.schedules.put(JOB, "cron"));
    worker.announce(1);

    a.release();

    assertThat(b.coordinator.isCoordinator()).isTrue();
    assertSkips();
  }

  @Test
  void aHandOverThatIsCompleteAtOnceLosesNothing() {
    var a = holder("a");
    var b = app("b");
    a.runs(1);
    b.due(2, 3);

    a.release();

    assertThat(ran).containsExactly("b 2", "b 3");
  }

  @Test
  void aHandOverThatArrivesAfterItsSenderWasTakenForFailedBringsNoBacklog() {
    adopting = true;
    var a = holder("a");
    var b = app("b");
    a.runs(1);
    b.due(3);
    cluster.partition("a");
    b.untilItNamesNobody();
    a.waiting.add(new CoordinatorMessage.Waiting(JOB, 2000, 0, false));
    a.release();

    cluster.heal();
    b.untilCoordinator();
    pass(20);

    assertThat(ran).containsExactly("b 3");
  }

  @Test
  void aHolderThatIsLateIsWarnedOfOnceAndNothingIsSkipped() {
    settings = builder -> builder.maxLateness(ofSeconds(1));
    holder("a", JOB, "other");
    var b = app("b", JOB, "other");
    b.due(1, 2);
    pass(700);
    assertThat(logged(Level.WARN)).isEmpty();

    pass(2000);

    assertThat(logged(Level.WARN)).singleElement().asString().startsWith("a has not begun the run");
    b.runOnce("other", 1);
    pass(1300);
    assertThat(logged(Level.WARN)).hasSize(2);
  }

  @Test
  void aHolderThatHandsOverIsNotCalledLate() {
    settings = builder -> builder.maxLateness(ofSeconds(1));
    var a = holder("a");
    var b = app("b");
    a.becomes(Role.DRAINING);

    b.due(1);
    pass(1500);

    assertThat(logged(Level.WARN)).singleElement().asString().startsWith("Skipped");
  }

  @Test
  void whatComesDuringTheHoldersRunIsNeitherLateNorSkipped() {
    settings = builder -> builder.maxLateness(ofSeconds(1));
    var a = holder("a");
    var b = app("b");
    a.announce(1);
    b.due(2);
    a.end(1);
    pass(1500);

    a.runs(3);

    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void whatCameDuringARunIsReportedIfAFailureLosesIt() {
    var a = holder("a");
    var b = app("b");
    a.announce(1);
    b.due(2, 3);
    a.end(1);

    kill(a.node, b);

    assertSkips("WARN 2: there was no coordinator");
  }

  @Test
  void ofWhatComesDuringARunInAHandOverOnlyThatOfTheLastTimeoutIsKept() {
    settings = builder -> builder.handOverTimeout(ofSeconds(1));
    var a = holder("a");
    var b = app("b");
    a.becomes(Role.DRAINING);
    b.due(2);
    a.announce(1);
    b.due(3);
    pass(1500);
    b.due(4);
    pass(500);

    a.end(1);
    a.release();

    assertThat(ran).containsExactly("b 2", "b 4");
    assertSkips();
  }

  @Test
  void ofWhatComesDuringARunOnlyThatWithinTheMaximumLatenessIsKept() {
    settings = builder -> builder.handOverTimeout(ofMillis(100)).maxLateness(ofSeconds(1));
    var a = holder("a");
    var b = app("b");
    a.announce(1);
    b.due(2);
    pass(1500);
    b.due(3);
    pass(500);

    a.end(1);
    a.release();

    assertThat(ran).containsExactly("b 3");
    assertSkips();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hands over at once", "drains first", "fails"})
  void aDueTimeOfAnotherScheduleRunsOnlyIfTheHolder(String end) {
    var a = holder("a", JOB);
    a.schedules.put(JOB, "another");
    var b = app("b", JOB);
    a.runs(1);
    b.due(2, 3, 5);
    a.runs(4);

    switch (end) {
      case "hands over at once" -> a.release();
      case "drains first" -> {
        a.becomes(Role.DRAINING);
        b.due(6, 7);
        leave(a.node);
      }
      default -> {
        scripted("bystander").release();
        kill(a.node, b);
      }
    }
    b.untilCoordinator();
    pass(20);

    assertThat(String.join(", ", ran))
        .isEqualTo(end.equals("fails") ? "b 5" : end.equals("drains first") ? "b 6, b 7" : "");
    assertSkips();
  }

  @Test
  void aDueTimeOfAnotherScheduleIsNotReportedAfterAFailure() {
    var a = holder("a", JOB);
    a.schedules.put(JOB, "another");
    var b = app("b", JOB);
    b.due(1);
    kill(a.node, b);

    b.due(2);

    assertSkips();
  }

  @Test
  void besideAHolderWhoseClockDiffersOnlyTheLatestDueTimeIsKeptAndNoneReported() {
    var a = holder("a");
    a.clockLeadSeconds = -90;
    var b = app("b");
    a.runs(1);
    b.due(2, 3);
    a.runs(4);
    b.due(5, 6);

    a.release();

    assertThat(ran).containsExactly("b 6");
    assertSkips();
  }

  @Test
  void aJobThatOthersLackBeginsWithItsLatestDueTimeAndNobodyReportsTheRest() {
    holder("a");
    var b = app("b", JOB);
    var c = app("c", JOB);
    b.due(1, 2, 3);
    c.due(1, 2, 3);

    until(() -> !ran.isEmpty());

    assertThat(ran).containsExactly("b 3");
    assertSkips();
    assertThat(logged(Level.INFO)).anyMatch(line -> line.endsWith("without 2 earlier ones"));
  }

  @Test
  void aJobThatOthersLackIsOwedLikeAnyOtherOnceItHasRun() {
    scripted("web");
    var a = holder("a", JOB);
    var b = app("b", JOB);
    a.runs(1);
    b.due(2, 3, 4, 5);
    a.runs(3);

    a.release();

    assertThat(ran).containsExactly("b 4", "b 5");
    assertSkips("WARN 2: the instance that runs it was paused");
  }

  @Test
  void aJobThatAllHaveIsOwedFromItsFirstDueTime() {
    var a = holder("a", JOB);
    var b = app("b", JOB);
    b.due(1, 2);

    a.release();

    assertThat(ran).containsExactly("b 1", "b 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aJobInCodeThatThePredecessorNeverRanBeginsWithItsLatestDueTime(int latest) {
    var a = holder("a");
    var b = app("b");
    b.due(1, latest);

    a.release();

    assertThat(ran).containsExactly("b " + latest);
    assertThat(logged(Level.INFO))
        .filteredOn(line -> line.startsWith("No instance has run"))
        .hasSize(latest - 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"has no such job", "has the same schedule", "has another", "is an hour ahead"})
  void aNewcomerTakesOnADueTimeOnlyIfItWouldHaveSeenItLikeTheInstanceThat(String trait) {
    adopting = true;
    var a = holder("a", JOB);
    a.becomes(Role.DRAINING);
    app("b", JOB);
    var c = scripted("c");
    if (!trait.equals("has no such job")) {
      c.schedules.put(JOB, trait.equals("has another") ? "another" : "cron");
    }

    c.passesOn(trait.equals("is an hour ahead") ? 3700 : 1, 0);
    c.tell();
    a.release();

    boolean taken = trait.equals("has no such job") || trait.equals("has the same schedule");
    assertThat(ran).isEqualTo(taken ? List.of("b 1") : List.of());
    assertSkips();
  }

  @Test
  void aNewcomerThatCannotRunEarlierDueTimesDoesNotTakeThemOn() {
    var a = holder("a");
    app("b");

    a.passesOn(1, 0);
    a.release();

    assertSkips();
  }

  @Test
  void aDueTimeThatIsPassedOnKeepsItsAgeAndIsReportedOnce() {
    adopting = true;
    settings = builder -> builder.maxLateness(ofSeconds(10));
    var a = holder("a");
    a.becomes(Role.DRAINING);
    app("b");

    a.passesOn(1, 9);
    a.tell();
    assertSkips();
    pass(1300);
    a.waiting.clear();
    a.passesOn(1, 11);

    assertSkips("WARN 1: no coordinator announced it within");
  }

  @Test
  void aDueTimeThatIsPassedOnWaitsFiveSecondsForItsWork() {
    adopting = true;
    var a = holder("a");
    a.becomes(Role.DRAINING);
    var b = app("b");
    b.supplies = false;
    a.passesOn(1, 0);
    b.due(2);

    a.release();

    assertThat(until(() -> !ran.isEmpty())).isBetween(4900L, 5300L);
    assertSkips("WARN 1: this instance has no such job");
  }

  @Test
  void whatIsLeftOutBeforeThereIsAHolderIsSkippedAtTheMaximumLateness() {
    var a = app("a", builder -> builder.maxLateness(ofSeconds(1)));

    a.leftOut(1);
    pass(1300);

    assertSkips("WARN 1: no coordinator announced it within");
  }

  @Test
  void aFollowerThatWasPausedSkipsNothing() {
    var a = holder("a");
    var b = app("b");
    b.due(1);

    b.node.pause(ofSeconds(1));
    pass(1500);
    a.release();

    assertThat(ran).containsExactly("b 1");
  }
}
