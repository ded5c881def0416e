package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code docs/jobs.md} says of a run in a crash, in a split network, and while all instances
 * are down. Periodic jobs have a period of 100 s, and their times are seconds since the first
 * start.
 */
class OutageScenariosTest extends Scene {

  private void at(long second) {
    cluster.advance(Duration.ofSeconds(second).minus(cluster.now()));
  }

  /** Lets the timers of the instances fire. A run ends at once, or never on a slow instance. */
  private void timerAt(long second, boolean rate, App... apps) {
    at(second);
    var period = new Period(Duration.ofSeconds(100), rate);
    for (var app : apps) {
      Consumer<Turn> run =
          turn -> {
            ran.add(app.node.name() + " " + cluster.now().toSeconds());
            if (!app.slow) {
              app.coordinator.ran(JOB, Duration.ZERO, null);
              turn.close();
            }
          };
      app.coordinator.election().periodic(JOB, period, run).ifPresent(run);
    }
  }

  /** Returns the second in which the successor has taken over. */
  private long crashAt(long second, App holder, App successor) {
    at(second);
    kill(holder.node, successor);
    successor.untilCoordinator();
    return cluster.now().toSeconds();
  }

  @Test
  void afterACrashOnlyTheLatestMissedCronRunIsCaughtUp() {
    var a = coordinator("a", JOB);
    var b = app("b", JOB);
    at(10);
    kill(a.node, b);

    b.due(110, 111);
    at(30);

    assertThat(ran).containsExactly("b 111");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterACrashBetweenTwoRunsAPeriodicJobRunsWhenItIsDue(boolean rate) {
    var a = coordinator("a", JOB);
    var b = app("b", JOB);
    timerAt(10, rate, a);
    timerAt(50, rate, b);

    crashAt(60, a, b);
    at(149);

    assertThat(ran).containsExactly("a 10", "b 110");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPeriodicRunThatACrashHasMadeOverdueComesAtTheTakeover(boolean rate) {
    var a = coordinator("a", JOB);
    var b = app("b", JOB);
    timerAt(10, rate, a);
    timerAt(50, rate, b);

    long takeover = crashAt(108, a, b);
    at(149);

    assertThat(ran).containsExactly("a 10", "b " + takeover);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPeriodicRunThatACrashInterruptsIsRepeatedAtTheTakeover(boolean rate) {
    var a = coordinator("a", JOB);
    var b = app("b", JOB);
    timerAt(10, rate, a);
    timerAt(50, rate, b);
    a.slow = true;
    timerAt(110, rate, a);

    long takeover = crashAt(115, a, b);
    at(149);

    assertThat(ran).containsExactly("a 10", "a 110", "b " + takeover);
  }

  /** Starts three instances, and cuts off the first, which has the job. */
  private App[] split(int minMembers) {
    settings = builder -> builder.minMembers(minMembers);
    App[] apps = {app("a", JOB), app("b", JOB), app("c", JOB)};
    apps[0].untilCoordinator();
    cluster.partition("a");
    at(60);
    return apps;
  }

  @Test
  void eachSideOfASplitRunsACronJob() {
    for (var app : split(1)) {
      app.due(160);
    }
    at(70);

    assertThat(ran).containsExactly("a 160", "b 160");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachSideOfASplitRunsAPeriodicJob(boolean rate) {
    timerAt(70, rate, split(1));
    at(80);

    assertThat(ran).containsExactly("a 70", "b 70");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ifAMajorityIsRequiredOnlyThatSideRunsAPeriodicJob(boolean rate) {
    timerAt(70, rate, split(2));
    at(80);

    assertThat(ran).containsExactly("b 70");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNewInstanceCatchesUpACronRunUnlessAllWereDown(boolean allDown) {
    adopting = true;
    var a = coordinator("a", JOB);
    at(10);
    a.due(110);
    var unused = a.retire();
    at(12);
    a.due(112);
    if (allDown) {
      a.stop();
    }

    var b = app("b", JOB);
    pass(1000);
    if (!allDown) {
      a.stop();
    }
    at(60);
    b.due(160);

    assertThat(ran).startsWith("a 110").endsWith("b 160").doesNotHaveDuplicates();
    assertThat(ran.contains("b 112")).isEqualTo(!allDown);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterAllWereDownAPeriodicJobRunsAtStartupHoweverRecentItsLastRun(boolean rate) {
    var a = coordinator("a", JOB);
    timerAt(10, rate, a);
    a.stop();
    at(20);

    timerAt(21, rate, app("b", JOB));
    at(120);

    assertThat(ran).containsExactly("a 10", "b 25");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void afterARolloutAPeriodicJobWaitsForTheInitialDelayOfTheNewInstance(boolean rate) {
    var a = coordinator("a", JOB);
    timerAt(10, rate, a);
    var b = app("b", JOB);
    at(20);
    a.stop();

    timerAt(300, rate, b);

    assertThat(ran).containsExactly("a 10", "b 300");
  }
}
