package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An application that passes a name for each tenant, or for each day, to {@code runOnce}. */
class ManyNamesScenariosTest extends Scene {

  private void export(App app, String day, int tenants) {
    IntStream.range(0, tenants).forEach(i -> app.runOnce(day + " " + i, 100));
    pass(1000);
  }

  @Test
  void aSuccessorThatCallsLateRepeatsNoneOfTwelveHundredNames() {
    var first = coordinator("first");
    export(first, "monday", 1200);
    var next = app("next");
    pass(1000);
    first.stop();
    next.untilCoordinator();

    export(next, "monday", 1200);

    assertThat(ran).hasSize(1200).allMatch(run -> run.startsWith("first"));
  }

  @Test
  void aSuccessorCatchesUpTwelveHundredNames() {
    var first = coordinator("first");
    var next = app("next");
    export(next, "monday", 1200);

    first.stop();
    pass(1000);

    assertThat(ran).hasSize(1200).doesNotHaveDuplicates();
    assertSkips();
  }

  @Test
  void beyondTenThousandRecentNamesOnlyANewOneThrowsUntilTheyAreOld() {
    settings = builder -> builder.maxLateness(Duration.ofSeconds(10));
    var app = coordinator("a", JOB);
    export(app, "monday", 10_001);
    assertSkips("WARN 100: 10000 other names have run");

    assertThatIllegalStateException()
        .isThrownBy(() -> app.runOnce("one more", 100))
        .withMessageContainingAll("one more", "10000", "max-lateness");
    assertThat(app.coordinator.skipped()).isEqualTo(2);
    ran.clear();
    app.runOnce("monday 0", 101);
    app.due(101);
    pass(10_000);
    app.runOnce("one more", 100);
    pass(20);

    assertThat(ran).containsExactly("a monday 0 101", "a 101", "a one more 100");
  }

  @Test
  void namesGrowOldAlthoughEachInstanceIsReplacedBeforeThat() {
    settings = builder -> builder.maxLateness(Duration.ofSeconds(10));
    var app = coordinator("first");

    for (var day : List.of("monday", "tuesday", "wednesday")) {
      export(app, day, 4000);
      pass(3000);
      var next = app("after-" + day);
      pass(1000);
      app.stop();
      next.untilCoordinator();
      app = next;
    }

    assertThat(ran).hasSize(12_000);
  }

  @Test
  void theRunsOfAWorkerThatHasCrashedGrowOldToo() {
    settings = builder -> builder.maxLateness(Duration.ofSeconds(10));
    var web = coordinator("web");
    var worker = scripted("worker");
    IntStream.range(0, 1500).forEach(i -> worker.send(worker.run("monday " + i, 100)));
    assertThat(runsToldTo("early")).as("while they may go on").hasSize(1500);

    kill(worker.node, web);
    pass(1000);

    assertThat(runsToldTo("late")).hasSize(1000);
  }

  private List<Run> runsToldTo(String name) {
    var newcomer = scripted(name);
    pass(1000);
    return newcomer.runsInStatus;
  }
}
