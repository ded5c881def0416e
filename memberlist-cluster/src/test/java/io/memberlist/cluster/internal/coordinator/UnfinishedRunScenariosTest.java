package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Unfinished;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance stops during a run that outlasts the hand-over timeout of 15 s. */
class UnfinishedRunScenariosTest extends Scene {

  private static final String OTHER = "other";
  private static final Duration HOUR = Duration.ofHours(1);

  private static Duration sinceWaits(App app, String job) {
    return app.coordinator.election().sinceWaits(job);
  }

  @ParameterizedTest(name = "added: {0}")
  @ValueSource(booleans = {true, false})
  void thatJobStartsThirtySecondsAfterTheExitAndTheOthersAtOnce(boolean added) {
    var jobs = added ? new String[] {JOB, OTHER} : new String[0];
    var old = coordinator("a", jobs);
    var next = app("b", jobs);
    pass(6000);
    old.slow = true;
    old.due(1);

    var handedOver = old.retire();
    pass(10_000);
    next.due(2);
    next.runOnce(OTHER, 2);
    assertThat(sinceWaits(next, JOB)).isNegative();
    assertThat(until(handedOver::isDone)).isLessThan(5200);
    old.stop();

    assertThat(ran).containsExactly("a 1", "b other 2");
    assertThat(sinceWaits(next, JOB)).isNegative();
    assertThat(sinceWaits(next, OTHER)).isBetween(Duration.ZERO, Duration.ofSeconds(2));
    assertThat(until(() -> ran.contains("b 2"))).isBetween(28_000L, 30_200L);
    assertThat(sinceWaits(next, JOB)).isBetween(Duration.ZERO, Duration.ofMillis(300));
  }

  @Test
  void aPeriodicJobWaitsTooAlsoOnAnInstanceThatStartsMeanwhileAndIsNotRunOnDemand() {
    var old = coordinator("a", JOB);
    var between = app("b", JOB);
    var unused = old.coordinator.periodic(JOB, Duration.ofHours(1), Turn::close).orElseThrow();
    old.stop();
    pass(10_000);

    var next = app("c", JOB);
    pass(1000);
    between.stop();
    next.untilCoordinator();
    var turn = next.coordinator.periodic(JOB, Duration.ofHours(1), late -> ran.add("c"));
    var onDemand = next.coordinator.election().manualTurn(JOB);

    assertThat(turn).isEmpty();
    assertThat(until(() -> !ran.isEmpty())).isBetween(16_000L, 19_200L);
    assertThat(onDemand.handle((none, e) -> ((RunNowException) e).reason()))
        .isCompletedWithValue(RunNowException.Reason.ALREADY_RUNNING);
  }

  @Test
  void aNodeThatStopsWithoutAHandOverTellsOfItToo() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    old.slow = true;
    old.due(1);

    leave(old.node);
    old.node.memberlist().shutdown();
    next.due(2);

    assertThat(until(() -> ran.contains("b 2"))).isBetween(29_000L, 30_200L);
  }

  /** Lets the hand-over time out, and leaves the cluster as a stopping application does. */
  private void leaveDuringRun(App app) {
    until(app.retire()::isDone);
    leave(app.node);
    app.coordinator.election().passOnDueTimes();
    pass(20);
  }

  private void endAfter(long millis, App app, Turn turn) {
    pass(millis);
    app.coordinator.ran(JOB, Duration.ofMillis(millis), null);
    turn.close();
    pass(20);
  }

  private static String[] jobs(boolean added) {
    return added ? new String[] {JOB} : new String[0];
  }

  @ParameterizedTest(name = "added: {0}")
  @ValueSource(booleans = {true, false})
  void theJobWaitsForAsLongAsTheRunLastsAndNothingIsReported(boolean added) {
    var old = coordinator("a", jobs(added));
    var next = app("b", jobs(added));
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);

    next.due(2, 3, 4);
    pass(15 * 60_000);
    assertThat(ran).containsExactly("a 1");
    assertThat(next.coordinator.election().job(JOB).lost()).isNull();
    old.finish();

    assertThat(until(() -> ran.size() > 1)).isLessThan(500);
    pass(60_000);
    assertThat(ran).as("no burst of what fell due meanwhile").containsExactly("a 1", "b 2");
    assertThat(next.coordinator.election().job(JOB).lastFailure()).isNull();
    assertThat(next.coordinator.skipped()).isZero();
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @ParameterizedTest(name = "added: {0}")
  @ValueSource(booleans = {true, false})
  void aPeriodicJobKeepsItsPeriodFromTheEndOfThatRun(boolean added) {
    var old = coordinator("a", jobs(added));
    var next = app("b", jobs(added));
    var turn = old.coordinator.periodic(JOB, HOUR, Turn::close).orElseThrow();
    var unused = next.coordinator.periodic(JOB, HOUR, late -> ran.add("b"));
    leaveDuringRun(old);

    endAfter(10_000, old, turn);
    old.node.memberlist().shutdown();

    pass(HOUR.toMillis() - 2000);
    assertThat(ran).isEmpty();
    assertThat(until(() -> !ran.isEmpty())).isLessThan(2500);
  }

  @Test
  void aRunThatEndsJustBeforeTheExitFreesItsJobToo() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);
    next.due(2);

    old.finish();
    old.node.memberlist().shutdown();

    assertThat(until(() -> ran.contains("b 2"))).isLessThan(300);
    assertSkips();
  }

  @Test
  void aPeriodicRunThatMayHaveBeenInterruptedIsRepeatedOnceItHasEnded() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    var turn = old.coordinator.periodic(JOB, HOUR, Turn::close).orElseThrow();
    var unused = next.coordinator.periodic(JOB, HOUR, late -> ran.add("b"));
    leaveDuringRun(old);

    old.coordinator.election().expectInterrupts();
    pass(90_000);
    assertThat(ran).isEmpty();
    endAfter(0, old, turn);

    assertThat(until(() -> !ran.isEmpty())).isLessThan(500);
    assertThat(logged(Level.WARN)).singleElement().asString().contains(JOB, "hand-over timeout");
  }

  @Test
  void aDueTimeThatMayHaveBeenInterruptedIsReportedOnceItHasEnded() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);

    old.coordinator.election().expectInterrupts();
    pass(40_000);
    assertSkips();
    old.finish();
    pass(500);

    assertSkips("WARN 1: the previous coordinator announced it");
    assertThat(next.coordinator.election().job(JOB).lost()).isNotNull();
  }

  @Test
  void aRunThatHasEndedBeforeTheInterruptsCounts() {
    var old = coordinator("a", JOB);
    app("b", JOB);
    old.slow = true;
    var turn = old.dueOnScheduler(1).join().orElseThrow();
    leaveDuringRun(old);

    turn.close();
    old.coordinator.election().expectInterrupts();
    pass(40_000);

    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void aPauseOfTheStoppingInstanceFreesNothingAndItsDeathDoesAfterThirtySeconds() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);
    next.due(2);

    pass(40_000);
    old.node.pause(Duration.ofSeconds(25));
    pass(40_000);
    old.node.kill();

    assertThat(until(() -> ran.contains("b 2"))).isBetween(28_500L, 30_300L);
    assertSkips("WARN 1: the previous coordinator announced it");
  }

  @Test
  void anInstanceThatStartsAfterTheLeaveWaitsForTheEndToo() {
    var old = coordinator("a", JOB);
    var between = app("b", JOB);
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);

    var next = app("c", JOB);
    pass(5000);
    between.stop();
    next.due(2);
    pass(120_000);
    assertThat(ran).containsExactly("a 1");
    old.finish();

    assertThat(until(() -> ran.contains("c 2"))).isLessThan(500);
    assertSkips();
  }

  @Test
  void theInstanceThatHasLeftStillLearnsWhereItsCallsOfJobsGo() {
    var old = coordinator("a", JOB);
    var between = app("b", JOB);
    app("c", JOB);
    old.slow = true;
    old.due(1);
    leaveDuringRun(old);
    pass(20_000);

    between.stop();
    pass(1000);

    assertThat(old.coordinator.election().job(JOB).job().instance()).isEqualTo("c");
  }

  @Test
  void aRepeatedOlderNoticeDoesNotShortenTheWait() {
    var old = holder("a", JOB);
    var next = app("b", JOB);
    old.send(new Unfinished(JOB, Duration.ofSeconds(30).toNanos()));
    old.send(new Unfinished(JOB, Duration.ofSeconds(2).toNanos()));
    old.release();
    next.due(1);

    assertThat(until(() -> !ran.isEmpty())).isGreaterThan(29_000);
  }

  @Test
  void aRunThatEndsInTimeHoldsNothingBack() {
    var old = coordinator("a", JOB);
    var next = app("b", JOB);
    old.slow = true;
    old.due(1);
    var unused = old.retire();
    next.due(2);
    pass(14_000);

    old.finish();

    assertThat(until(() -> ran.contains("b 2"))).isLessThan(1000);
  }

  @Test
  void dueTimesThatTheWaitMakesTheJobLeaveOutAreNotReported() {
    var old = holder("a", JOB);
    var next = app("b", JOB);
    old.send(new Unfinished(JOB, Duration.ofDays(1).toNanos()));
    old.release();
    next.slow = true;
    next.due(1, 2, 3);

    assertThat(until(() -> !ran.isEmpty())).as("the longest wait").isLessThan(30_200);
    next.due(4, 5);
    next.finish();

    assertThat(ran).containsExactly("b 1");
    assertSkips();
  }

  @Test
  void theMessageHasTheDocumentedBytes() {
    var message = new Unfinished("job", 30_000_000_000L);
    var bytes = HexFormat.of().parseHex("05" + "00036a6f62" + "00000006fc23ac00");

    assertThat(message.encode()).isEqualTo(bytes);
    assertThat(CoordinatorMessage.decode(bytes)).contains(message);
  }
}
