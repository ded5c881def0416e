package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Due times before the node has started, and while it waits for its first join. */
class StartScenariosTest extends Scene {

  private static final String HOLDS = "holds its scheduled jobs back";

  private boolean searching = true;

  private App searcher(String name, String... jobs) {
    return app(name, builder -> builder.joinWait(Duration.ofSeconds(20), () -> searching), jobs);
  }

  private static boolean waits(App app) {
    return app.coordinator.election().awaitsJoin();
  }

  private static long sinceWaits(App app) {
    return app.coordinator.election().sinceWaits(JOB).toMillis();
  }

  private List<String> lines(Level level, String text) {
    return logged(level).stream().filter(line -> line.contains(text)).toList();
  }

  @Test
  void workFromBeforeTheStartRunsOnceAndDoesNotWarn() {
    beforeStart = app -> app.runOnce("warm-up", 7);
    var first = app("a");
    var second = app("b");
    pass(10_000);
    first.stop();
    app("c");
    pass(10_000);
    var unused = second.retire();
    pass(10_000);

    assertThat(ran).containsExactly("a warm-up 7");
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void anInstanceThatStartsDuringAHandOverDoesNotRepeatIt() {
    beforeStart = app -> app.runOnce("warm-up", 7);
    var first = app("a");
    pass(6000);
    var unused = first.retire();

    app("b").untilCoordinator();

    assertThat(ran).containsExactly("a warm-up 7");
  }

  @Test
  void theInstanceThatEndsTheWaitDoesNotWarnOfTheRunsThatWereHeldBack() {
    adopting = true;
    var first = searcher("a", JOB);
    pass(6000);
    first.due(1, 2);
    searching = false;
    var second = searcher("b", JOB);
    for (long due = 3; due <= 5; due++) {
      pass(500);
      first.due(due);
      second.due(due);
    }
    pass(2000);

    assertThat(ran).containsExactly("a 5");
    assertThat(skips()).hasSizeGreaterThan(4).allMatch(line -> line.startsWith("INFO"));
  }

  @ParameterizedTest
  @CsvSource({"0, 4500", "21000, 0"})
  void aFirstRunThatIsLeftOutLongAfterTheJoinOrTheHoldersStartIsAWarning(int alone, int joined) {
    var first = holder("a", JOB);
    pass(alone);
    searching = false;
    var second = searcher("b", JOB);
    pass(joined);
    second.due(1);
    first.runs(2);

    assertSkips("WARN 1: the instance that runs it was paused");
  }

  @Test
  void afterALongSearchTheWaitLastsTwoSecondsBeyondTheJoin() {
    var app = searcher("a", JOB);
    pass(8000);
    assertThat(sinceWaits(app)).isLessThanOrEqualTo(0);
    searching = false;

    assertThat(until(() -> !waits(app))).isBetween(1800L, 2200L);
    pass(3000);
    assertThat(sinceWaits(app)).isBetween(2800L, 3400L);
    assertThat(lines(Level.INFO, HOLDS)).hasSize(1);
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void itLastsUntilTheMembersThatWereFoundHaveAnswered() {
    var app = searcher("a", JOB);
    pass(8000);
    var other = silent("b");
    searching = false;
    pass(2600);
    assertThat(app.coordinator.isCoordinator()).isFalse();

    other.tell();
    pass(600);
    assertThat(app.coordinator.isCoordinator()).isTrue();
  }

  @Test
  void aJoinWithinTheSettleTimeEndsItAtOnceAndWithoutALine() {
    var app = searcher("a", JOB);
    pass(4500);
    searching = false;

    assertThat(until(() -> !waits(app))).isLessThanOrEqualTo(200);
    assertThat(sinceWaits(app)).isNegative();
    pass(2500);
    assertThat(sinceWaits(app)).isBetween(1800L, 2400L);
    assertThat(lines(Level.INFO, HOLDS)).isEmpty();
  }

  @Test
  void atTheLimitItEndsWithOneWarningAndBeginsAnewAfterARestart() {
    var app = searcher("a", JOB);
    assertThat(until(() -> !waits(app))).isBetween(19_800L, 20_200L);
    pass(5000);
    assertThat(lines(Level.WARN, "join-wait")).hasSize(1);

    app.node.memberlist().shutdown();
    app.node.restart();
    pass(6000);
    assertThat(waits(app)).isTrue();
    assertThat(lines(Level.INFO, HOLDS)).hasSize(2);

    app.node.memberlist().shutdown();
    searching = false;
    app.node.restart();
    pass(200);
    assertThat(waits(app)).isFalse();
    pass(7000);
    assertThat(sinceWaits(app)).isBetween(1800L, 2400L);
  }

  @Test
  void aJoinJustBeforeTheLimitDoesNotWarn() {
    var app = searcher("a", JOB);
    pass(19_000);
    searching = false;

    assertThat(until(() -> !waits(app))).isLessThan(1300);
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void anInstanceWithoutJobsWaitsForTheRoleAndSaysSoOnce() {
    var app = searcher("a");

    pass(19_000);
    assertThat(app.coordinator.current()).isEmpty();
    assertThat(lines(Level.INFO, HOLDS)).hasSize(1);
    assertThat(logged(Level.WARN)).isEmpty();

    assertThat(app.untilCoordinator()).isLessThan(1300);
  }
}
