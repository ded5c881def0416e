package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that the coordinator does not have runs on the oldest instance that does. */
class StandInScenariosTest extends Scene {

  private void web(boolean takesPart) {
    if (takesPart) {
      coordinator("web");
    } else {
      idle("web");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOldestCallerRunsEachDueTimeOnce(boolean coordinatorTakesPart) {
    web(coordinatorTakesPart);
    var older = app("older");
    var younger = app("younger");
    pass(6000);

    for (long second = 106; second < 109; second++) {
      younger.due(second);
      older.due(second);
      pass(960);
    }
    assertThat(ran).isEmpty();
    pass(20_000);

    assertThat(ran).containsExactly("older 106", "older 107", "older 108");
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callersThatAskAtOnceGetOneRun(boolean coordinatorTakesPart) {
    web(coordinatorTakesPart);
    var older = app("older");
    var younger = app("younger");
    pass(6000);

    for (int lead = 300; lead <= 700; lead += 20) {
      ran.clear();
      long second = clock().getEpochSecond();
      younger.runOnce(JOB, second);
      pass(lead);
      older.runOnce(JOB, second);
      pass(10_010);
      assertThat(ran).as("with a lead of %d ms", lead).hasSize(1);
    }
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void aCoordinatorThatCallsLateNeitherRepeatsTheRunNorOverlapsIt() {
    var busy = coordinator("busy");
    var other = app("other");
    other.slow = true;
    other.due(100);
    pass(7000);

    busy.due(100, 107);
    pass(3000);
    assertThat(ran).containsExactly("other 100");

    other.finish();
    assertThat(ran).containsExactly("other 100", "busy 107");
  }

  @Test
  void aCoordinatorThatMadeTheLatestRunIsWaitedForUpToTheMaximumLateness() {
    var busy = coordinator("busy");
    var other = app("other");
    busy.due(99);
    other.due(99, 100);

    pass(599_000);
    assertThat(ran).containsExactly("busy 99");
    pass(2000);
    assertThat(ran).containsExactly("busy 99", "other 100");
  }

  @Test
  void aCallerThatStopsFinishesItsRunBeforeTheNextCallerBegins() {
    coordinator("web");
    var older = app("older");
    var younger = app("younger");
    older.slow = true;
    older.due(100);
    younger.due(100, 101);
    until(() -> !ran.isEmpty());

    var retired = older.retire();
    pass(10_000);
    assertThat(retired).isNotDone();
    assertThat(ran).containsExactly("older 100");

    older.finish();
    pass(1000);
    assertThat(retired).isDone();
    assertThat(ran).containsExactly("older 100", "younger 101");
  }

  @Test
  void aYoungerCallerDoesNotPassTheBacklogOfAnOlderOne() {
    coordinator("web");
    var older = app("older");
    var younger = app("younger");
    older.slow = true;
    older.due(98, 99, 100);
    younger.due(100);

    for (int run = 0; run < 3; run++) {
      pass(10_000);
      older.finish();
    }

    assertThat(ran).containsExactly("older 98", "older 99", "older 100");
  }

  @Test
  void aDueTimeFromBeforeTheStartRunsToo() {
    coordinator("web");
    beforeStart = app -> app.runOnce(JOB, 99);
    app("worker");

    pass(7000);

    assertThat(ran).containsExactly("worker 99");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSecondStepIsLeftToTheCoordinatorThatRunsTheFirst(boolean otherCallsFirst) {
    var first = coordinator("first");
    var other = app("other");
    first.slow = true;
    for (var app : otherCallsFirst ? List.of(other, first) : List.of(first, other)) {
      app.runOnce("import", 99);
      pass(100);
    }
    other.runOnce("invoice", 100);

    pass(60_000);
    first.finish();
    pass(4000);
    first.runOnce("invoice", 100);
    pass(10_000);

    assertThat(ran).containsExactly("first import 99", "first invoice 100");
  }

  @Test
  void aSecondStepWaitsWhileTheFirstWaitsForABusyCoordinator() {
    var busy = coordinator("busy");
    var other = app("other");
    busy.runOnce("import", 98);
    pass(100);

    other.runOnce("import", 99);
    other.runOnce("invoice", 100);
    pass(601_000);

    assertThat(ran).containsExactly("busy import 98", "other import 99", "other invoice 100");
  }

  @Test
  void theWaitForAnEarlierStepIsNoLateness() {
    var first = coordinator("first");
    var other = app("other");
    first.slow = true;
    first.runOnce("import", 99);
    other.runOnce("import", 99);
    other.runOnce("invoice", 100);
    pass(15 * 60_000);
    assertThat(ran).containsExactly("first import 99");

    first.retire();
    pass(1000);
    first.finish();
    pass(1000);

    assertThat(ran).containsExactly("first import 99", "other invoice 100");
    assertSkips();
  }

  @Test
  void aWorkersOwnNameDoesNotWaitForWorkThatItHasNotCalledBefore() {
    var web = coordinator("web");
    var worker = app("worker");
    web.slow = true;
    web.runOnce("backup", 100);
    web.runOnce("report", 100);

    worker.runOnce("mail", 100);
    worker.runOnce("report", 100);
    pass(5400);

    assertThat(ran).contains("worker mail 100");
  }

  @Test
  void aWorkersOwnNameDoesNotWaitForADueTimeThatTheCoordinatorLeavesOut() {
    var web = coordinator("web");
    var worker = app("worker");
    web.slow = true;
    web.due(99);
    worker.due(99, 100);
    web.finish();

    worker.runOnce("mail", 100);
    pass(5400);

    assertThat(ran).containsExactly("web 99", "worker mail 100");
  }

  @Test
  void aWorkersOwnNamesBeginInTheirOrderAfterOneWait() {
    coordinator("web");
    var older = app("older");
    var younger = app("younger");
    older.slow = true;
    var names = IntStream.range(0, 200).mapToObj(i -> "export " + i).toList();

    for (var worker : List.of(younger, older)) {
      names.forEach(name -> worker.runOnce(name, 100));
    }
    pass(7000);

    assertThat(ran).isEqualTo(names.stream().map(name -> "older " + name + " 100").toList());
  }

  private void withMethod() {
    beforeStart = app -> app.coordinator.election().addMethod("report", true);
  }

  private void callOn(App... apps) {
    pass(6000);
    Stream.of(apps).forEach(app -> app.call("report"));
    pass(1000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMethodThatTheCoordinatorLacksRunsOnTheOldestThatHasIt(boolean coordinatorTakesPart) {
    web(coordinatorTakesPart);
    withMethod();
    var older = app("older");
    var younger = app("younger");

    callOn(younger, older);
    older.stop();
    callOn(younger);

    assertThat(ran).containsExactly("older report", "younger report");
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void aMethodReturnsToACoordinatorThatHasIt() {
    var web = coordinator("web");
    withMethod();
    var worker = app("worker");
    callOn(worker);

    web.coordinator.election().addMethod("report", true);
    callOn(worker, web);

    assertThat(ran).containsExactly("worker report", "web report");
  }
}
