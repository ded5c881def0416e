package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which skipped runs are part of a start, rollout or stop, and which are losses to warn of. */
class SkipLevelScenariosTest extends Scene {

  private final List<App> running = new ArrayList<>();
  private long second;

  /** Lets seconds pass in which the job is due on all running instances. */
  private void dueEverySecond(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second++;
      running.forEach(app -> app.runOnce(JOB, second));
      pass(1000);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void instancesThatStartAndStopTogetherCountWhatIsLeftOutWithoutAWarning(int minMembers) {
    adopting = true;
    settings = builder -> builder.minMembers(minMembers);
    List.of("a", "b", "c").forEach(name -> running.add(app(name, JOB)));
    dueEverySecond(7);

    assertThat(ran).containsExactly("a 5", "a 6", "a 7");
    assertThat(skips()).hasSize(12).allMatch(it -> it.matches("INFO [1-4]: .*still starting.*"));

    running.forEach(App::retire);
    dueEverySecond(1);
    running.forEach(App::stop);

    assertThat(skips()).last().asString().startsWith("INFO 8: all instances that could run it");
    assertThat(running).allMatch(app -> app.coordinator.skipped() == 5);
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRolloutThatAddsAJobInCodeDoesNotWarn(boolean newestStopsFirst) {
    adopting = true;
    var old = new ArrayList<>(List.of(coordinator("a"), app("b"), app("c")));
    old.forEach(app -> app.supplies = false);

    for (var name : List.of("d", "e", "f")) {
      running.add(app(name));
      dueEverySecond(3);
      old.remove(newestStopsFirst ? old.size() - 1 : 0).stop();
    }
    dueEverySecond(2);

    assertThat(ran.stream().map(run -> run.substring(2)))
        .endsWith("9", "10", "11")
        .doesNotHaveDuplicates();
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void aFirstRunThatTheCoordinatorMissesIsAWarning() {
    var a = holder("a");
    app("b").due(1, 2);

    a.runs(2);

    assertSkips("WARN 1: the instance that runs it was paused, busy or starting");
  }

  @Test
  void aRunOfAKnownJobThatASuccessorMissesIsAWarning() {
    var a = holder("a");
    var b = scripted("b");
    var c = app("c");
    a.runs(1);
    c.due(2, 3);

    a.release();
    b.becomes(Role.HOLDING);
    b.runs(3);

    assertSkips("WARN 2: the instance that runs it was paused, busy or starting");
  }

  @Test
  void aStartThatTakesUnusuallyLongWarnsOfWhatItLeavesOut() {
    var a = scripted("a");
    var b = app("b");
    b.due(1, 2);
    pass(14_000);
    assertSkips();

    pass(1500);
    assertSkips("WARN 1: there was no coordinator");
    b.due(3);
    a.becomes(Role.RETIRED);
    b.untilCoordinator();

    assertThat(ran).containsExactly("b 3");
    assertSkips("WARN 1: there was no coordinator", "WARN 2: there was no coordinator");
  }

  @Test
  void theOnlyInstanceStopsWhileStartingWithoutAWarning() {
    var a = app("a");
    a.due(1);

    a.stop();

    assertThat(ran).isEmpty();
    assertSkips("INFO 1: all instances that could run it were stopping");
  }

  @Test
  void aStopAfterACrashWarnsOfTheRunThatWasOwed() {
    var a = holder("a");
    var b = app("b");
    b.due(1);
    kill(a.node, b);

    b.stop();

    assertSkips("WARN 1: the last instance that knew of it stopped");
  }

  @Test
  void aStopWithoutAMajorityWarnsOfTheRunThatWasOwed() {
    var a = app("a", builder -> builder.minMembers(2));
    a.due(1);
    pass(16_000);

    a.stop();

    assertSkips("WARN 1: the last instance that knew of it stopped");
  }

  @Test
  void aStopWarnsOfARunThatHadBeenWaitingLongBefore() {
    var a = coordinator("a");
    a.slow = true;
    a.due(1, 2);
    pass(46_000);
    a.retire();
    a.finish();
    a.runOnce("fresh", 3);

    a.stop();

    assertSkips("WARN 2: the last instance that knew", "INFO 3: all instances that could run it");
  }

  @Test
  void aStopWarnsIfAnInstanceStaysThatCannotTakeTheRunOn() {
    var a = holder("a");
    var b = app("b");
    a.becomes(Role.DRAINING);
    b.due(1);
    scripted("c");

    b.stop();

    assertSkips("WARN 1: the last instance that knew of it stopped");
  }
}
