package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Jobs that each instance repeats on its own timer. Times are whole seconds since the first start.
 */
class PeriodicScenariosTest extends Scene {

  private final List<Runnable> ends = new ArrayList<>();
  private Period period = new Period(Duration.ofSeconds(130), true);

  private void at(long second) {
    cluster.advance(Duration.ofSeconds(second).minus(cluster.now()));
  }

  private void calls(App app) {
    Consumer<Turn> run =
        turn -> {
          var start = cluster.now();
          ran.add(app.node.name() + " " + start.toSeconds());
          ends.add(() -> {
            app.coordinator.ran(JOB, cluster.now().minus(start), null);
            turn.close();
          });
        };
    app.coordinator.election().periodic(JOB, period, run).ifPresent(run);
  }

  private void endsAt(long second) {
    at(second);
    ends.remove(0).run();
  }

  /** The first instance runs the job from 10 to 20, and is replaced by one that starts later. */
  private App rolloutAt(long second) {
    var old = coordinator("a", JOB);
    at(10);
    calls(old);
    endsAt(20);
    at(second);
    var next = app("b", JOB);
    calls(next);
    pass(2000);
    old.stop();
    return next;
  }

  @ParameterizedTest
  @CsvSource({"true, 140, 270", "false, 150, 290"})
  void afterAMoveItKeepsItsPeriodAlthoughItsTimerCallsSooner(boolean rate, long due, long next) {
    period = new Period(period.length(), rate);
    var app = rolloutAt(60);
    assertThat(app.coordinator.election().keepsCall(JOB)).isTrue();

    endsAt(160);
    assertThat(app.coordinator.election().keepsCall(JOB)).isFalse();
    at(190);
    calls(app);
    at(300);

    assertThat(ran).containsExactly("a 10", "b " + due, "b " + next);
  }

  @Test
  void soDoesAJobWhoseTimerFirstCallsAfterTheMove() {
    var old = coordinator("a", JOB);
    at(10);
    calls(old);
    endsAt(20);
    var next = app("b", JOB);
    pass(2000);
    old.stop();

    at(30);
    calls(next);
    at(150);

    assertThat(ran).containsExactly("a 10", "b 140");
  }

  @Test
  void aTimerThatIsInStepAgainRunsTheJobItself() {
    var next = rolloutAt(60);
    endsAt(160);

    at(271);
    calls(next);

    assertThat(ran).containsExactly("a 10", "b 140", "b 271");
  }

  @Test
  void twoTimersOfOneJobDoNotHoldEachOtherBack() {
    var app = app("a", JOB);
    calls(app);
    endsAt(6);

    at(60);
    period = new Period(period.length(), true, 1);
    calls(app);

    assertThat(ran).containsExactly("a 5", "a 60");
  }

  @ParameterizedTest
  @CsvSource({"true, 140, 270", "false, 150, 290"})
  void aCallDuringThatRunIsKeptForTheNextPeriod(boolean rate, long due, long next) {
    period = new Period(period.length(), rate);
    var app = rolloutAt(25);

    at(155);
    calls(app);
    endsAt(160);
    at(300);

    assertThat(ran).containsExactly("a 10", "b " + due, "b " + next);
  }

  @Test
  void aJobThatIsSlowerThanItsRateReturnsToItsTimer() {
    var next = rolloutAt(25);
    at(155);
    calls(next);
    endsAt(280);
    at(285);
    calls(next);
    endsAt(410);
    at(415);
    calls(next);

    assertThat(ran).containsExactly("a 10", "b 140", "b 285", "b 415");
  }

  @Test
  void aFirstRunThatTheStartHasDelayedIsFollowedAPeriodLater() {
    period = new Period(Duration.ofSeconds(7), true);
    var app = app("a", JOB);
    calls(app);
    endsAt(6);

    at(7);
    calls(app);
    at(13);

    assertThat(ran).containsExactly("a 5", "a 12");
  }
}
