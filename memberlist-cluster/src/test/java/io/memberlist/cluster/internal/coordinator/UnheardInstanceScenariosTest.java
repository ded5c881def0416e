package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.OperationTimeoutException;
import io.memberlist.cluster.Roster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who runs what beside instances that are idle or not yet heard. */
class UnheardInstanceScenariosTest extends Scene {

  UnheardInstanceScenariosTest() {
    withoutChannels.add("old");
  }

  @Test
  void aSettledHolderDoesNotGetInLineBehindAnIdleInstanceWhoseClockIsAhead() {
    var a = coordinator("a");
    pass(10_000);
    starts.put("b", Long.MAX_VALUE / 2);

    idle("b");

    assertThat(a.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void anUnheardInstanceIsNoLongerWaitedForOnceItsMetadataShowsARestart() {
    starts.put("unheard", 500L);
    silent("unheard");
    var a = app("a");
    scripted("b");
    pass(5500);
    assertThat(a.coordinator.isCoordinator()).isFalse();

    starts.put("unheard", 600L);
    scripted("c"); // Any change of the member list makes an instance read the metadata anew.

    assertThat(a.untilCoordinator()).isLessThan(700);
  }

  @Test
  void aFirstStatusThatIsSlowToArriveIsNotTakenForARestart() {
    starts.put("slow", 500L);
    var slow = silent("slow");
    var a = app("a");
    a.due(1);
    pass(1000);

    slow.startedAt = cluster.now(); // Its uptime is that of a status from a second ago.
    slow.tell();
    a.untilCoordinator();

    assertThat(ran).containsExactly("a 1");
  }

  @ParameterizedTest
  @ValueSource(longs = {500, Roster.BY_NAME})
  void whatAnUnheardInstanceMayHaveRunBeforeItsRestartIsNotRepeated(long start) {
    starts.put("unheard", start);
    starts.put("a", Roster.BY_NAME);
    var unheard = silent("unheard");
    var a = app("a");
    a.due(1);
    pass(1000);

    unheard.startedAt = cluster.now();
    starts.put("unheard", 2 * start);
    unheard.tell();
    a.untilCoordinator();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: an instance that may have run it went away");
  }

  @Test
  void whatAHolderMayHaveRunWithoutListingThisInstanceIsNotPassedOn() {
    adopting = true;
    var a = scripted("a", it -> it.overlooks.add("b"));
    var b = app("b");
    a.becomes(Role.HOLDING);
    b.due(1);
    a.overlooks.clear();
    a.answers = false;
    var c = app("c");
    b.stop();

    a.release();
    c.untilCoordinator();
    pass(20);

    assertThat(ran).isEmpty();
  }

  @Test
  void whatAFailedHolderMayHaveRunWithoutListingThisInstanceIsNotRepeated() {
    var a = scripted("a", it -> it.overlooks.add("b"));
    var b = app("b");
    a.becomes(Role.HOLDING);
    b.due(1);

    kill(a.node, b);
    b.untilCoordinator();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: it may have run while this instance was paused or not listed");
  }

  @Test
  void aRunInDoubtStaysSkippedIfOnlyAnUnrequestedStatusCoversItsTime() {
    var b = app("b");
    var c = scripted("c");
    var a = scripted("a", it -> it.overlooks.add("b"));
    a.becomes(Role.HOLDING);
    b.due(1);
    // The answer of c takes too long to prove that c started before a, which it did by 50 ms.
    cluster.latency(Duration.ofMillis(100), Duration.ofMillis(100));
    leave(a.node);
    pass(500);
    cluster.latency(Duration.ofMillis(1), Duration.ofMillis(1));
    c.answers = false;

    c.tell();
    b.untilCoordinator();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: it may have run while this instance was paused or not listed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSuccessorThatWasPausedCatchesUpOnlyIfTheHolderListedTheOneThatAnswers(boolean listed) {
    var a = holder("a");
    if (!listed) {
      a.overlooks.add("c");
    }
    var b = app("b");
    app("c");
    // The pause and the leave both fall between the ticks of c at 900 and 1100 ms.
    pass(950 - cluster.now().toMillis());
    b.due(1);

    b.node.pause(Duration.ofSeconds(1));
    leave(a.node);
    b.untilCoordinator();

    assertThat(ran).isEqualTo(listed ? List.of("b 1") : List.of());
    assertThat(b.coordinator.skipped()).isEqualTo(listed ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anyInstanceThatGoesUnheardPutsRunsInDoubtOnlyAtTheStart(boolean starting) {
    var a = starting ? scripted("a") : holder("a");
    var b = app("b");
    if (!starting) {
      a.becomes(Role.DRAINING);
    }
    b.due(1);

    leave(silent("c").node);
    pass(800);
    a.release();

    assertThat(ran).isEqualTo(starting ? List.of() : List.of("b 1"));
    assertThat(b.coordinator.skipped()).isEqualTo(starting ? 1 : 0);
  }

  @Test
  void aNewcomerDoesNotRepeatTheRunOfAnInstanceThatGoesUnheardAsAHandOverExpires() {
    var a = scripted("a", it -> it.released = true);
    var b = app("b");
    var unheard = silent("unheard");
    b.due(1);
    // The tick of b at 21,050 ms ends both the hand-over and the 500 ms wait for a last status.
    pass(20_450 - cluster.now().toMillis());

    leave(unheard.node);
    pass(800);
    a.release();
    b.untilCoordinator();

    assertThat(ran).isEmpty();
    assertSkips("WARN 1: an instance that may have run it went away");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HOLDING", "DRAINING"})
  void anUnheardInstanceThatWasThereFirstPutsRunsInDoubtUnlessAnotherHolds(Role role) {
    var a = silent("a");
    var unheard = silent("unheard");
    var b = app("b");
    a.becomes(role);
    b.due(1);

    leave(unheard.node);
    pass(800);
    a.release();
    b.untilCoordinator();

    assertThat(ran).isEqualTo(role == Role.HOLDING ? List.of("b 1") : List.of());
  }

  @Test
  void aHandOverLosesNothingToAnUnheardInstanceThatLeftWhileAnotherHeldTheRole() {
    var a = silent("a");
    var unheard = silent("unheard");
    var b = app("b");
    a.becomes(Role.HOLDING);
    b.due(1);
    // The release comes after the 500 ms wait for a last status, but before b's tick at 1100 ms.
    pass(450 - cluster.now().toMillis());
    leave(unheard.node);
    pass(1050 - cluster.now().toMillis());

    a.release();
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 1");
    assertSkips();
  }

  @ParameterizedTest
  @CsvSource({
    "-300, 200, false", // The scheduler is late with it.
    "20, 20, false", // The other clock may have been that far ahead.
    "200, 200, true"
  })
  void aDueTimeThatComesClearlyAfterAnUnheardInstanceHasLeftIsRun(
      long dueAfter, long reportedAfter, boolean runs) {
    var unheard = silent("unheard");
    var b = app("b");
    pass(Duration.between(clock(), Instant.ofEpochSecond(102)).toMillis() - dueAfter);

    // The node leaves at once. Only its wait for confirmation is cut short.
    assertThatThrownBy(() -> unheard.node.memberlist().leave(Duration.ofMillis(1)))
        .isInstanceOf(OperationTimeoutException.class);
    pass(reportedAfter);
    b.due(102);
    b.untilCoordinator();

    assertThat(ran).isEqualTo(runs ? List.of("b 102") : List.of());
    assertThat(b.coordinator.skipped()).isEqualTo(runs ? 0 : 1);
  }

  @Test
  void aHolderLosesNothingToAnInstanceThatComesAndGoesUnheard() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1, 2);

    leave(silent("b").node);
    pass(800);
    a.finish();

    assertThat(ran).containsExactly("a 1", "a 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"knows of the run", "holds the role"})
  void nothingIsReportedIfAnUnheardInstanceReturnsAnd(String news) {
    var unheard = silent("unheard");
    app("b").due(1);
    pass(1000);

    unheard.startedAt = cluster.now();
    starts.put("unheard", 500L);
    if (news.equals("holds the role")) {
      unheard.role = Role.HOLDING;
    } else {
      unheard.runs.add(unheard.run(JOB, 1).end());
    }
    unheard.tell();

    assertSkips();
  }

  @Test
  void aNewcomerThatStepsUpAsAnUnheardInstanceFailsDoesNotRepeatItsRun() {
    scripted("c", it -> it.role = Role.RETIRED);
    var b = app("b");
    starts.put("a", 1L);
    var a = silent("a");
    b.due(1);
    pass(5000);

    kill(a.node, b);

    assertThat(b.coordinator.isCoordinator()).isTrue();
    assertSkips("WARN 1: an instance that may have run it went away");
  }
}
