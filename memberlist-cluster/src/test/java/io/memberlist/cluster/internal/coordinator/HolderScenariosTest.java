package io.memberlist.cluster.internal.coordinator;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Answer;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of due times on the instance that has their job. */
class HolderScenariosTest extends Scene {

  @Test
  void aRunIsAnnouncedBeforeItStartsOnTheSchedulersThreadAndItsEndIsReported() {
    var a = coordinator("a");
    var b = scripted("b");
    a.slow = true;

    assertThat(a.dueOnScheduler(1).join()).isPresent();
    assertThat(b.heardRuns).map(Run::ended).containsExactly(false);
    a.finish();

    assertThat(b.heardRuns).map(Run::ended).containsExactly(false, true);
  }

  @Test
  void aLoneHolderStartsAtOnceAndRunsADueTimeOnlyOnce() {
    var a = coordinator("a");

    a.due(1);

    assertThat(a.dueOnScheduler(1)).isCompletedWithValueMatching(turn -> turn.isEmpty());
    assertThat(ran).containsExactly("a 1");
    assertSkips();
  }

  @Test
  void aDueTimeThatIsReportedTwiceWhileItWaitsRunsOnce() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1, 2);

    assertThat(a.dueOnScheduler(2)).isCompletedWithValueMatching(turn -> turn.isEmpty());
    a.leftOut(2);
    a.slow = false;
    a.finish();

    assertThat(ran).containsExactly("a 1", "a 2");
    assertSkips();
  }

  @Test
  void aDueTimeThatOneScheduleLeftOutRunsIfAnotherReportsIt() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1);
    a.leftOut(2);

    a.due(2);
    a.finish();

    assertThat(ran).containsExactly("a 1", "a 2");
  }

  @Test
  void aDueTimeThatComesAfterALaterOneIsSkipped() {
    var a = coordinator("a");
    a.due(1, 3);

    assertThat(a.dueOnScheduler(2)).isDone();

    assertThat(ran).containsExactly("a 1", "a 3");
    assertSkips("WARN 2: the scheduler reported it after a later one");
  }

  @Test
  void aDueTimeThatTheSchedulerLeavesOutIsNotRunByASuccessorEither() {
    var a = coordinator("a");
    var b = app("b");
    b.due(1);

    a.leftOut(1);
    kill(a.node, b);
    b.untilCoordinator();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: the scheduler was paused or busy");
  }

  @Test
  void theHolderRemembersWhatItHasLeftOut() {
    var a = coordinator("a");

    a.leftOut(1);
    a.due(1);

    assertThat(ran).isEmpty();
  }

  @Test
  void whatIsLeftOutDuringARunDoesNotMakeTheRunSeemEnded() {
    var a = coordinator("a");
    var b = app("b");
    a.slow = true;
    a.dueOnScheduler(1);
    a.leftOut(2);

    kill(a.node, b);
    b.untilCoordinator();

    assertThat(skips()).singleElement().asString().startsWith("WARN 1: ");
  }

  @Test
  void whatIsLeftOutDuringARunDoesNotHoldUpAnOverlappingOne() {
    var a = coordinator("a");
    a.slow = true;
    a.dueOnScheduler(1);
    a.leftOut(2);

    a.dueOnScheduler(3);

    assertThat(ran).containsExactly("a 1", "a 3");
  }

  @Test
  void whatIsLeftOutDuringALongRunIsReportedWithItsOwnReasonWhenThatEnds() {
    settings = builder -> builder.maxLateness(ofSeconds(1));
    var a = coordinator("a");
    a.slow = true;
    a.dueOnScheduler(1);
    a.leftOut(2);
    pass(1500);

    a.finish();

    assertSkips("WARN 2: the scheduler was paused or busy");
  }

  @Test
  void oneDueTimeWaitsForARunThatIsMadeUpForButSeveralAreLeftOutInSilence() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1);
    assertThat(a.dueOnScheduler(2)).isCompletedWithValueMatching(turn -> turn.isEmpty());
    assertThat(ran).containsExactly("a 1");
    a.finish();
    assertThat(ran).containsExactly("a 1", "a 2");

    a.due(3, 4);
    a.finish();
    a.due(5);

    assertThat(ran).containsExactly("a 1", "a 2", "a 5");
    assertSkips();
  }

  @Test
  void aBacklogIsGivenUpIfTheJobIsSlowerThanItsSchedule() {
    var a = holder("a");
    var b = app("b");
    a.becomes(Role.DRAINING);
    b.due(1, 2);
    b.slow = true;
    a.release();

    b.due(101, 102);
    b.finish();

    assertThat(ran).containsExactly("b 1");
    assertSkips("WARN 2: the job takes longer than its period");
  }

  @Test
  void aRunThatWasAnnouncedBeforeTheClockWasSetBackIsNotGivenUpWithABacklog() {
    var a = coordinator("a");
    var b = scripted("b", it -> it.onAnnouncement = run -> null);
    a.due(100);
    b.onAnnouncement = run -> new Answer(run, true);
    a.slow = true;

    clockSetBackSeconds = 90;
    a.due(10, 11, 12);
    b.send(new Answer(b.heardRuns.get(0), true));
    a.finish();

    // 11 and 12 came while 10 was running, so they are left out without a report.
    assertThat(ran).containsExactly("a 10", "a 100");
    assertSkips();
  }

  @Test
  void theEndOfAnEarlierRunDoesNotLetAnotherOverlapOneThatIsMadeUpFor() {
    var a = coordinator("a");
    a.slow = true;
    var first = a.dueOnScheduler(1).join().orElseThrow();
    a.due(2, 3);

    first.close();
    pass(20);

    assertThat(ran).containsExactly("a 1", "a 2");
  }

  @Test
  void aDueTimeThatWaitsForLongerThanTheMaximumLatenessIsSkipped() {
    settings = builder -> builder.maxLateness(ofSeconds(2));
    var a = coordinator("a");
    a.slow = true;
    a.due(1, 2);
    pass(1800);
    assertSkips();

    pass(500);

    assertSkips("WARN 2: no coordinator announced it within the maximum lateness of PT2S");
  }

  @Test
  void withoutAnyLatenessADueTimeStillRunsOnTheSchedulersThread() {
    settings = builder -> builder.maxLateness(Duration.ZERO);
    var a = coordinator("a");
    scripted("b");

    a.dueOnScheduler(1);

    assertThat(ran).containsExactly("a 1");
  }

  @Test
  void aRunThatIsSkippedAfterItsAnnouncementIsReportedAsEnded() {
    settings = builder -> builder.maxLateness(ofMillis(100));
    var a = coordinator("a");
    var b = scripted("b", it -> it.onAnnouncement = run -> null);

    a.due(1);
    pass(350);

    assertSkips("WARN 1: no coordinator announced it within");
    assertThat(b.heardRuns).map(Run::ended).containsExactly(false, true);
  }

  @Test
  void aRunWaitsBrieflyForAnInstanceThatDoesNotConfirm() {
    var a = coordinator("a");
    var b = scripted("b", it -> it.onAnnouncement = run -> null);

    a.dueOnScheduler(1);

    assertThat(until(() -> !ran.isEmpty())).isBetween(370L, 620L);
    assertThat(b.heardRuns).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void oneConfirmationIsEnough() {
    var a = coordinator("a");
    scripted("b", it -> it.onAnnouncement = run -> null);
    scripted("c");

    a.due(1);

    assertThat(ran).containsExactly("a 1");
  }

  @Test
  void aConfirmationOfAnotherRunDoesNotCount() {
    var a = coordinator("a");
    scripted("b", it -> it.onAnnouncement = run -> new Answer(it.run(JOB, 0), true));

    a.due(1);

    assertThat(ran).isEmpty();
  }

  @Test
  void aRunWaitsNeitherForAnIdleInstanceNorForASuspect() {
    var a = coordinator("a");
    idle("b");
    scripted("c").node.powerOff();
    var list = a.node.memberlist();
    until(() -> list.node("c").orElseThrow().state() == NodeState.SUSPECT);

    a.due(1);

    assertThat(ran).containsExactly("a 1");
  }

  @Test
  void withMinMembersARunWaitsForThatManyAndFreesTheSchedulersThread() {
    settings = builder -> builder.minMembers(3);
    var a = app("a", builder -> builder.settleTime(ofSeconds(1)));
    scripted("b");
    var c = scripted("c", it -> it.onAnnouncement = run -> null);
    a.untilCoordinator();

    var caller = a.dueOnScheduler(1);
    assertThat(caller).isNotDone();
    pass(1000);
    assertThat(caller).isCompletedWithValueMatching(turn -> turn.isEmpty());
    assertThat(ran).isEmpty();
    c.send(new Answer(c.heardRuns.get(0), true));

    assertThat(ran).containsExactly("a 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIdleInstanceCountsAsAConfirmationOnlyIfItIsInLine(boolean inLine) {
    var a = app("a", builder -> builder.minMembers(2).settleTime(ofSeconds(1)));
    scripted("b", it -> it.onAnnouncement = run -> null);
    starts.put("c", inLine ? 500L : -1L);
    idle("c");
    a.untilCoordinator();

    a.due(1);
    pass(700);

    assertThat(ran).isEqualTo(inLine ? List.of("a 1") : List.of());
  }

  @Test
  void aRunThatAnInstanceDisputesIsSkipped() {
    var a = coordinator("a");
    scripted("b", it -> it.onAnnouncement = run -> new Answer(run, false));

    a.due(1);
    pass(700);

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: another coordinator announced it too");
  }

  @Test
  void aDisputedRunStartsIfAnotherInstanceConfirmsItInTime() {
    var a = coordinator("a");
    scripted("b", it -> it.onAnnouncement = run -> new Answer(run, false));
    var c = scripted("c", it -> it.onAnnouncement = run -> null);
    a.due(1);

    c.send(new Answer(c.heardRuns.get(0), true));

    assertThat(ran).containsExactly("a 1");
  }

  @Test
  void aHandOverWaitsForAnAnnouncedRunButLeavesLaterOnesToTheSuccessor() {
    var a = coordinator("a");
    var b = scripted("b", it -> it.onAnnouncement = run -> null);
    a.due(1);

    var handedOver = a.retire();
    assertThat(a.dueOnScheduler(2)).isDone();
    assertThat(handedOver).isNotDone();
    b.send(new Answer(b.heardRuns.get(0), true));

    assertThat(ran).containsExactly("a 1");
    assertThat(handedOver).isDone();
    assertThat(b.heardRuns).map(Run::due).containsOnly(1000L);
  }

  @Test
  void aSuccessorDoesNotTakeARunThatHasJustEndedForInterrupted() {
    var a = coordinator("a");
    var b = app("b");
    a.slow = true;
    a.due(1);
    a.retire();

    a.finish();

    assertThat(b.coordinator.isCoordinator()).isTrue();
    assertSkips();
  }

  @Test
  void aHolderThatLosesItsMajorityNeitherStartsAnAnnouncedRunNorWaitsForIt() {
    var a = app("a", builder -> builder.minMembers(2).settleTime(ofSeconds(1)));
    var b = scripted("b", it -> it.onAnnouncement = run -> null);
    a.untilCoordinator();
    var caller = a.dueOnScheduler(1);

    leave(b.node);
    b.send(new Answer(b.heardRuns.get(0), true));

    assertThat(caller).isDone();
    assertThat(a.retire()).isDone();
    assertThat(ran).isEmpty();
  }

  @Test
  void aHolderThatWasPausedDoesNotTakeItsOwnRunForInterrupted() {
    var a = coordinator("a");
    scripted("b");
    a.slow = true;
    a.due(1);

    a.node.pause(ofSeconds(1));
    pass(1500);

    assertThat(a.coordinator.isCoordinator()).isTrue();
    assertSkips();
  }

  @Test
  void aRunThatTheExecutorRejectsIsSkipped() {
    var a = coordinator("a");

    a.coordinator.runOnce(
        JOB,
        Instant.ofEpochSecond(1),
        task -> {
          throw new RejectedExecutionException("full");
        },
        () -> {});
    a.due(2);

    assertSkips("WARN 1: it could not be started");
    assertThat(ran).containsExactly("a 2");
  }

  @Test
  void aStopOfTheNodeFreesTheSchedulersThreadAndARestartBeginsAfresh() {
    var a = coordinator("a");
    var b = scripted("b");
    a.slow = true;
    a.due(1);
    b.onAnnouncement = run -> null;
    var caller = a.coordinator.due("other", Instant.EPOCH, turn -> ran.add("other"));
    pass(20);

    a.node.memberlist().shutdown();
    assertThat(caller).isDone();
    b.onAnnouncement = run -> new Answer(run, true);
    a.node.restart();
    a.untilCoordinator();
    a.due(2);

    assertThat(ran).containsExactly("a 1", "a 2");
  }

  @Test
  void aHolderThatLosesItsMajorityFreesTheSchedulersThreadAtOnce() {
    var a = app("a", builder -> builder.minMembers(2).settleTime(ofSeconds(2)));
    var b = scripted("b");
    a.untilCoordinator();
    b.node.kill();
    pass(200);
    var caller = a.dueOnScheduler(1);
    assertThat(caller).isNotDone();

    assertThat(until(caller::isDone)).isLessThan(300);
  }

  @Test
  void whatTheSchedulerLeavesOutDoesNotCountAgainstARunThatIsMadeUpFor() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1);
    a.leftOut(2);
    a.due(3);

    a.finish();

    assertThat(ran).containsExactly("a 1", "a 3");
  }

  @Test
  void aHolderDoesNotTakeTheRunOfARivalForInterrupted() {
    coordinator("a");

    holder("b").announce(1);

    assertSkips();
  }

  @Test
  void anInstanceThatStepsUpOnTheNewsOfOneJobCatchesUpOnlyTheLatestOfEach() {
    var a = app("a", builder -> builder.settleTime(ofMillis(1010)));
    a.due(1, 2);
    pass(1050 - cluster.now().toMillis());

    a.runOnce("other", 1);
    pass(400);

    assertThat(ran).containsExactlyInAnyOrder("a 2", "a other 1");
  }
}
