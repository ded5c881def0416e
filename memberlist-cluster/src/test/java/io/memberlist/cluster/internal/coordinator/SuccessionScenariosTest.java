package io.memberlist.cluster.internal.coordinator;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who has a duty, and from when on, after a start, a hand-over, a failure or a split. */
class SuccessionScenariosTest extends Scene {

  @Test
  void theOldestTakesTheRoleAfterTheSettleTime() {
    var a = app("a");
    var b = app("b");
    pass(4700);
    assertThat(a.coordinator.current()).isEmpty();
    assertThat(b.coordinator.current()).isEmpty();

    assertThat(a.untilCoordinator()).isLessThan(300);
    pass(20);

    assertThat(a.coordinator.current()).contains("a");
    assertThat(b.coordinator.current()).contains("a");
  }

  @Test
  void aHandOverNeedsNoSettleTimeAndEverythingThatCameInItRuns() {
    var a = coordinator("a");
    var b = app("b");
    var turn = a.beginLongCall();
    var handedOver = a.retire();
    b.due(1, 2);
    b.call("deferred");
    assertThat(b.coordinator.current()).isEmpty();
    assertThat(handedOver).isNotDone();

    turn.close();
    pass(20);

    assertThat(handedOver).isDone();
    assertThat(ran).containsExactly("b deferred", "b 1", "b 2");
  }

  @Test
  void aHandOverEndsAtItsTimeout() {
    settings = builder -> builder.handOverTimeout(ofSeconds(2));
    var a = coordinator("a");
    var b = app("b");
    a.beginLongCall();

    a.retire();

    assertThat(b.untilCoordinator()).isBetween(1900L, 2250L);
  }

  @ParameterizedTest
  @ValueSource(ints = {5000, 2000})
  void afterAFailureTheSuccessorWaitsForAlmostTheSettleTime(int settle) {
    var a = holder("a");
    var b = app("b", builder -> builder.settleTime(ofMillis(settle)));

    kill(a.node, b);

    long wait = settle == 5000 ? 4300 : 1600;
    assertThat(b.untilCoordinator()).isBetween(wait - 10, wait + 220);
  }

  @Test
  void theLossOfTheHolderDoesNotShortenTheWaitAtTheStart() {
    var a = holder("a");
    var b = app("b");

    leave(a.node);
    b.untilCoordinator();

    assertThat(cluster.now()).isGreaterThan(ofSeconds(5));
  }

  @Test
  void aBystanderCannotShortenTheWaitAfterAFailure() {
    var a = holder("a");
    var b = app("b");
    var c = scripted("c");
    kill(a.node, b);

    c.release();

    assertThat(b.untilCoordinator()).isGreaterThan(4000);
  }

  @Test
  void aBystanderThatStopsInAHandOverCostsNoDeferredCall() {
    var a = holder("a");
    var b = app("b");
    var c = scripted("c");
    a.becomes(Role.DRAINING);
    b.call("deferred");

    c.release();
    a.release();

    assertThat(ran).containsExactly("b deferred");
  }

  @Test
  void aLeaveCountsAsAHandOverEvenIfItsLastMessageIsLost() {
    var a = holder("a");
    var b = app("b");

    leave(a.node);
    b.due(1, 2);
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 1", "b 2");
  }

  @Test
  void aLastMessageThatTheLeaveHasOvertakenEndsTheWait() {
    var a = holder("a");
    var b = app("b");
    leave(a.node);

    a.release();

    assertThat(b.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void aNewcomerNeedsNoSettleTimeIfAnotherHasHeardOfAHandOver() {
    var a = holder("a");
    var b = app("b");
    leave(a.node);
    var c = app("c");

    b.stop();

    assertThat(c.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void anInstanceRemembersItsOwnHandOverHoweverLongNobodyComes() {
    var a = coordinator("a");
    a.retire();

    pass(22_000);

    assertThat(app("b").coordinator.isCoordinator()).isTrue();
  }

  @Test
  void aHandOverThatNobodyTakesUpBecomesAVacancy() {
    var a = holder("a");
    scripted("b");
    var c = app("c");
    a.release();
    c.due(1, 2);

    pass(20_500);
    assertSkips();
    pass(600);

    assertSkips("WARN 1: there was no coordinator");
  }

  @Test
  void hearingOfTheSameHandOverAgainDoesNotProlongIt() {
    var a = scripted("a", it -> it.released = true);
    app("b").due(1, 2);

    pass(15_000);
    a.tell();
    pass(6200);

    assertSkips("WARN 1: there was no coordinator");
  }

  @Test
  void anInstanceThatStopsBeforeAnyHadTheRoleSavesTheNextItsSettleTime() {
    var a = app("a");
    var b = app("b");

    a.stop();

    assertThat(b.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void anInstanceThatStopsAfterAFailureNeitherRunsNorSavesANewcomerItsSettleTime() {
    var a = holder("a");
    var b = app("b");
    kill(a.node, b);
    b.due(1);
    var c = app("c");

    assertThat(b.stop()).isLessThan(100);

    assertThat(c.untilCoordinator()).isGreaterThan(4000);
    assertThat(ran).isEmpty();
  }

  @Test
  void anInstanceThatStopsBeforeItHasHeardAllNeitherRunsNorSavesANewcomerItsSettleTime() {
    var a = app("a");
    a.due(1);
    var unheard = silent("unheard");
    starts.put("b", 10L);
    var b = app("b");

    assertThat(a.stop()).isLessThan(100);
    unheard.tell();

    assertThat(b.untilCoordinator()).isGreaterThan(4000);
    assertThat(ran).isEmpty();
  }

  @Test
  void anInstanceThatStopsWhileStartingRunsWhatItsSuccessorHasNotSeen() {
    var a = app("a");
    a.due(1, 2);
    var b = app("b");

    assertThat(a.stop()).isLessThan(100);

    assertThat(ran).containsExactly("a 1", "a 2");
    assertThat(b.coordinator.isCoordinator()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"is not first", "lacks a majority", "has heard nobody", "is the last"})
  void anInstanceThatStopsWhileStartingLeavesAtOnceIfIt(String state) {
    if (state.equals("is not first")) {
      unready.add("a");
    }
    var a = app("a", builder -> builder.minMembers(state.equals("lacks a majority") ? 3 : 1));
    a.due(1);
    if (state.equals("has heard nobody")) {
      idle("b");
    } else {
      scripted("b", it -> it.role = state.equals("is the last") ? Role.RETIRED : Role.WAITING);
    }

    assertThat(a.stop()).isLessThan(100);

    assertThat(ran).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInstanceThatStopsAfterALeaveRunsOnlyIfItsWaitEndsWithinASecond(boolean ends) {
    var a = holder("a");
    var b = app("b");
    leave(a.node);
    b.due(1);
    scripted("c");
    pass(ends ? 4400 - cluster.now().toMillis() : 0);

    b.stop();

    assertThat(ran).isEqualTo(ends ? List.of("b 1") : List.of());
  }

  @Test
  void aHolderStepsDownAtOnceWhenItStopsAfterARivalHasGivenWay() {
    var a = coordinator("a");
    holder("b").release();
    a.slow = true;
    a.due(1, 2);
    scripted("c");

    a.retire();

    assertThat(a.coordinator.isCoordinator()).isFalse();
  }

  @Test
  void aFormerHolderThatIsFirstAgainStopsAtOnceWhileAnotherHasTheRole() {
    var b = coordinator("b");
    b.slow = true;
    b.due(1, 2);
    starts.put("a", 1L);
    var a = holder("a");
    b.finish();
    a.answers = false; // This keeps b from asking for the role before it stops.
    unready.add("a");
    a.tell();

    assertThat(b.stop()).isLessThan(100);

    assertThat(ran).containsExactly("b 1");
  }

  @Test
  void aStatusThatArrivesDuringAShutdownDoesNotKeepTheRestartedNodeFromTheRole() {
    var a = coordinator("a");
    var b = scripted("b");
    cluster.latency(ofMillis(50), ofMillis(50));
    a.retire();
    b.tell();
    a.node.memberlist().shutdown();

    a.node.restart();
    a.due(1);
    pass(6000);

    assertThat(ran).containsExactly("a 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"WANTING", "HOLDING"})
  void aHolderGivesWayOnlyToOneThatIsAheadAndClaimsTheRole(Role claim) {
    var b = coordinator("b");
    scripted("c", it -> it.role = claim);
    starts.put("a", 1L);
    var a = scripted("a");
    assertThat(b.coordinator.isCoordinator()).isTrue();

    a.becomes(claim);

    assertThat(b.coordinator.isCoordinator()).isFalse();
  }

  /** Its clock may be wrong, and it corrects its start only when it hears of the holder's. */
  @Test
  void aHolderDoesNotGiveWayToOneThatHasNotAnsweredYet() {
    var b = coordinator("b");
    starts.put("a", 1L);

    silent("a").becomes(Role.WANTING);

    assertThat(b.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void theRoleGoesBackAndForthWithReadiness() {
    var a = coordinator("a");
    var b = app("b");
    pass(2000);

    unready.add("a");
    assertThat(b.untilCoordinator()).isBetween(3000L, 3500L);
    unready.remove("a");

    assertThat(a.untilCoordinator()).isBetween(3000L, 3500L);
    assertThat(b.coordinator.isCoordinator()).isFalse();
  }

  @Test
  void aFormerHolderDoesNotAskForTheRoleWhileItsWorkStillRuns() {
    var a = coordinator("a");
    var b = app("b");
    var turn = a.beginLongCall();
    cluster.partition("b");
    b.untilCoordinator();
    a.node.pause(ofSeconds(1));
    cluster.heal();
    cluster.awaitConverged();
    pass(1000);
    assertThat(b.coordinator.isCoordinator()).isTrue();

    turn.close();

    assertThat(a.untilCoordinator()).isLessThan(500);
  }

  @Test
  void aPausedHolderDefersCallsUntilItIsConfirmedAndNeedNotFinishItsWorkFirst() {
    var a = coordinator("a");
    scripted("b");
    a.beginLongCall();
    cluster.latency(ofMillis(50), ofMillis(50));
    a.node.pause(ofSeconds(1));
    pass(1020);

    a.call("deferred");
    assertThat(ran).isEmpty();
    pass(600);

    assertThat(ran).containsExactly("a deferred");
  }

  @Test
  void theSuccessorWaitsBrieflyForAnInstanceThatDoesNotAnswer() {
    var a = holder("a");
    var b = app("b");
    scripted("c").answers = false;

    a.release();

    assertThat(b.untilCoordinator()).isBetween(370L, 620L);
  }

  @Test
  void theSuccessorDoesNotWaitForAnAnswerOfItsPredecessor() {
    var a = holder("a");
    var b = app("b");
    a.answers = false;

    a.release();

    assertThat(b.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void theSuccessorAsksForTheLatestRunsJustBeforeItTakesOver() {
    var a = holder("a");
    var b = app("b");
    var c = scripted("c");
    b.due(1);
    kill(a.node, b);
    pass(3500);

    c.runs.add(a.run(JOB, 1).end());
    b.untilCoordinator();
    pass(20);

    assertThat(ran).isEmpty();
  }

  @Test
  void nobodyTakesTheRoleBeforeAnInstanceThatMayHaveItIsHeard() {
    starts.put("unheard", 500L);
    var unheard = silent("unheard");
    var a = app("a");
    pass(7000);
    assertThat(a.coordinator.isCoordinator()).isFalse();

    unheard.tell();

    assertThat(a.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void afterASplitTheHolderWaitsAgainAndNothingOfThatTimeRuns() {
    var a = app("a", builder -> builder.minMembers(2).settleTime(ofSeconds(2)));
    scripted("b");
    a.untilCoordinator();

    cluster.partition("a");
    a.untilItNamesNobody();
    a.due(1, 2);
    assertSkips("WARN 1: there was no coordinator");
    cluster.heal();

    assertThat(a.untilCoordinator()).isBetween(2000L, 4000L);
    assertThat(ran).isEmpty();
    assertSkips("WARN 1: there was no coordinator", "WARN 2: too few instances were in reach");
  }

  @Test
  void anInstanceThatIsCutOffNamesNobodyThoughItStillListsTheHolder() {
    holder("a");
    var b = app("b", builder -> builder.minMembers(2));
    pass(600);
    assertThat(b.coordinator.current()).contains("a");

    cluster.partition("b");

    assertThat(b.untilItNamesNobody()).isLessThan(2000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaves", "is killed", "is cut off after another has left"})
  void aRunWithTooFewInstancesIsCaughtUpOnlyIfTheMissingOneHasLeft(String end) {
    var a = app("a", builder -> builder.minMembers(2).settleTime(ofSeconds(1)));
    var b = scripted("b");
    a.untilCoordinator();
    switch (end) {
      case "leaves" -> leave(b.node);
      case "is killed" -> kill(b.node, a);
      default -> {
        leave(scripted("other").node);
        cluster.partition("b");
      }
    }
    a.untilItNamesNobody();
    a.due(1);

    cluster.heal();
    scripted("c");
    a.untilCoordinator();
    pass(20);

    assertThat(ran).isEqualTo(end.equals("leaves") ? List.of("a 1") : List.of());
  }

  @Test
  void anIdleInstanceHasTheRoleOnlyAfterTheSettleTimeAndWithAMajority() {
    idle("a");
    var b = app("b");
    var c = app("c", builder -> builder.minMembers(4));
    pass(4500);
    assertThat(b.coordinator.current()).isEmpty();

    pass(1000);

    assertThat(b.coordinator.current()).contains("a");
    assertThat(c.coordinator.current()).isEmpty();
  }

  @Test
  void anIdleInstanceFurtherBackChangesNothing() {
    var a = coordinator("a");

    idle("b");

    assertThat(a.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void theFirstInLineIsNotNamedBeforeItHasTakenTheRole() {
    scripted("a");
    var b = app("b");

    pass(6000);

    assertThat(b.coordinator.current()).isEmpty();
  }

  @Test
  void anIdleInstanceThatReadinessPutsFirstGetsTheRoleWhenRunningWorkHasEnded() {
    var a = coordinator("a");
    idle("b");
    var turn = a.beginLongCall();

    unready.add("a");
    pass(3500);
    assertThat(a.coordinator.current()).isEmpty();
    turn.close();
    pass(220);

    assertThat(a.coordinator.current()).contains("b");
  }

  @Test
  void anIdleInstanceThatBecomesUnreadyIsNotTakenForFailed() {
    idle("a");
    var b = app("b");
    pass(5200);

    unready.add("a");
    scripted("c"); // Any change of the member list makes an instance read the metadata anew.

    assertThat(b.untilCoordinator()).isLessThan(3500);
  }

  @Test
  void theLeaveOfAnIdleHolderIsNoHandOver() {
    var a = idle("a");
    var b = app("b");
    pass(5200);

    leave(a);
    b.due(1, 2);
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 2");
  }

  @Test
  void aLongHandOverIsNoVacancy() {
    var a = holder("a");
    var b = app("b");

    a.becomes(Role.DRAINING);
    pass(1000);

    assertThat(b.coordinator.vacancy()).isZero();
  }

  @Test
  void aRemovedJobIsHandedOverWithoutWaitingForOtherWork() {
    var a = coordinator("a", JOB);
    var b = app("b", JOB);
    a.beginLongCall();

    a.coordinator.removeJob(JOB);
    b.due(1);

    assertThat(ran).containsExactly("b 1");
  }

  @Test
  void aLoneHolderWithoutWorkMayStopAtOnce() {
    assertThat(coordinator("a").retire()).isDone();
  }

  @Test
  void aShortPauseOfTheHolderDoesNotMoveTheRole() {
    var a = coordinator("a");
    app("b");

    a.node.pause(ofSeconds(1));
    pass(1500);

    assertThat(a.coordinator.isCoordinator()).isTrue();
    assertThat(logged(Level.INFO)).noneMatch(line -> line.startsWith("b is now"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOldHandOverSavesANewcomerItsWaitOnlyIfAFormerHolderTellsOfIt(boolean formerHolder) {
    var b = formerHolder ? coordinator("b") : app("b");
    starts.put("a", 1L);
    var a = holder("a");
    b.retire();
    a.release();
    leave(a.node);
    a.node.memberlist().shutdown();

    pass(21_000);

    assertThat(app("c").coordinator.isCoordinator()).isEqualTo(formerHolder);
  }
}
