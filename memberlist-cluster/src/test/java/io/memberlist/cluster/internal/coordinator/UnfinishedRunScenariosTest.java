package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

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

  private static Duration sinceWaits(App app, String job) {
    return app.coordinator.election().sinceWaits(job);
  }

  @ParameterizedTest(name = "added: {0}")
  @ValueSource(booleans = {true, false})
  void thatJobStartsThirtySecondsLaterAndTheOthersAtOnce(boolean added) {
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
