package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.RunNowException.Reason;
import io.memberlist.cluster.internal.runnow.RunRequests;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs on demand among three instances, of which the first has the job. */
class RunNowTest {

  private static final String SEEDS = "io.memberlist.cluster.Stage#seeds";
  private static final String JOB = "billing";

  private final List<RunRequests> requests = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private Stage stage;
  private Duration length = Duration.ofMillis(100);
  private Throwable failure;

  private void start(long seed) {
    startWithoutRequests(seed);
    stage.line.forEach(each -> requests.add(open(each)));
  }

  private void startWithoutRequests(long seed) {
    stage = Stage.of(seed, 3, builder -> builder.maxLateness(Duration.ofSeconds(20)));
    stage.jobs.unscheduled.addAll(stage.line);
    stage.jobs.coordinators.values().forEach(each -> each.addJob(JOB, "nightly"));
    stage.run(2000);
  }

  private RunRequests open(Instance instance) {
    var election = stage.jobs.coordinators.get(instance).election();
    return RunRequests.open(
        instance.memberlist(),
        election,
        (job, turn) -> {
          var result = new CompletableFuture<Job.Run>();
          log.add("began on " + stage.line.indexOf(instance));
          stage
              .cluster
              .clock()
              .after(
                  length,
                  () -> {
                    if (instance.running()) {
                      log.add("ended");
                      var run = election.ran(job, length, failure);
                      turn.close();
                      result.complete(run);
                    }
                  });
          return result;
        });
  }

  private Job.Run outcomeOf(CompletableFuture<Job.Run> call) {
    stage.until(call::isDone);
    return call.join();
  }

  private Reason reasonOf(CompletableFuture<Job.Run> call) {
    stage.until(call::isDone);
    return call.handle((run, e) -> e == null ? null : ((RunNowException) e).reason()).join();
  }

  private void scheduled(int place, Turn turn) {
    log.add("scheduled on " + place);
    turn.close();
  }

  private void dueEverywhere() {
    var due = Instant.ofEpochSecond(stage.jobs.now() / CronJobs.SECOND);
    for (int each = 0; each < 3; each++) {
      int place = each;
      var unused =
          stage
              .coordinator(place)
              .due(JOB, due, turn -> scheduled(place, turn))
              .thenAccept(now -> now.ifPresent(turn -> scheduled(place, turn)));
    }
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void eachInstanceRunsItOnceWhereTheJobIsAndAllKnowTheOutcome(long seed) {
    start(seed);
    failure = new IllegalStateException();

    for (var caller : requests) {
      var run = outcomeOf(caller.runNow(JOB));
      assertThat(run.instance()).isEqualTo(stage.line.get(0).name());
      assertThat(run.duration()).isEqualTo(length);
      assertThat(run.exceptionType()).isEqualTo(IllegalStateException.class.getName());
      stage.run(1000);
      assertThat(stage.coordinator(2).election().job(JOB).job().lastRun()).isEqualTo(run);
    }
    assertThat(log)
        .filteredOn(line -> line.startsWith("began"))
        .hasSize(3)
        .containsOnly("began on 0");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aDueTimeWaitsForARunThatOutlastsRequestsAndTheMaximumLateness(long seed) {
    start(seed);
    length = Duration.ofSeconds(70);
    var call = requests.get(1).runNow(JOB);
    stage.run(1000);

    dueEverywhere();
    assertThat(reasonOf(requests.get(2).runNow(JOB))).isEqualTo(Reason.ALREADY_RUNNING);
    outcomeOf(call);
    stage.run(1000);

    assertThat(log).containsExactly("began on 0", "ended", "scheduled on 0");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aDueTimeThatHasWaitedStartsAsSoonAsTheRunEnds(long seed) {
    start(seed);
    length = Duration.ofSeconds(3);
    var unused = requests.get(1).runNow(JOB);
    stage.run(1000);
    dueEverywhere();

    stage.until(() -> log.contains("ended"));

    assertThat(stage.until(() -> log.contains("scheduled on 0"))).isLessThan(Duration.ofMillis(30));
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aPeriodicCallWaitsForItAndIsNotReplacedByIt(long seed) {
    start(seed);
    length = Duration.ofSeconds(3);
    var call = requests.get(1).runNow(JOB);
    stage.run(1000);

    assertThat(stage.coordinator(0).periodic(JOB, Duration.ofDays(1), turn -> scheduled(0, turn)))
        .isEmpty();
    outcomeOf(call);
    stage.run(1000);

    assertThat(log).containsExactly("began on 0", "ended", "scheduled on 0");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void itIsRefusedDuringAScheduledRun(long seed) {
    start(seed);
    var turn = stage.coordinator(0).periodic(JOB, Duration.ofDays(1), late -> {}).orElseThrow();

    assertThat(reasonOf(requests.get(1).runNow(JOB))).isEqualTo(Reason.ALREADY_RUNNING);
    turn.close();
    assertThat(reasonOf(requests.get(1).runNow(JOB))).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void eachOfTwoCallsFromOneInstanceGetsItsOwnAnswer(int caller) {
    start(1);
    length = Duration.ofSeconds(3);
    var first = requests.get(caller).runNow(JOB);
    stage.run(1000);

    var second = requests.get(caller).runNow(JOB);

    assertThat(reasonOf(second)).isEqualTo(Reason.ALREADY_RUNNING);
    assertThat(second.handle((run, e) -> e.getMessage()).join()).endsWith(stage.line.get(0).name());
    assertThat(first).isNotDone();
    assertThat(outcomeOf(first).duration()).isEqualTo(length);
  }

  @Test
  void aCallIsNotEndedByWhatHappensToAnotherInstance() {
    start(1);
    length = Duration.ofSeconds(20);
    var call = requests.get(1).runNow(JOB);
    stage.run(500);
    stage.until(requests.get(2).runNow(JOB)::isDone);

    stage.deployment.stop(stage.line.get(2));

    assertThat(reasonOf(call)).isNull();
  }

  @Test
  void aCallWaitsASecondForAJobToBeTaken() {
    start(1);
    var call = requests.get(1).runNow("export");
    stage.run(300);
    stage.coordinator(0).addJob("export", "nightly");
    assertThat(reasonOf(call)).isNull();

    assertThat(stage.until(requests.get(1).runNow("unknown")::isDone))
        .isBetween(Duration.ofSeconds(1), Duration.ofMillis(1100));
  }

  @Test
  void closingEndsTheCallsThatWaitAndAnInstanceThatStopsEndsThoseThatItServes() {
    start(1);
    stage.coordinator(0).addJob("export", "nightly");
    stage.run(1000);
    length = Duration.ofMinutes(5);
    var closed = requests.get(1).runNow(JOB);
    var served = requests.get(2).runNow("export");
    stage.run(6000);

    requests.get(1).close();
    assertThat(closed).isCompletedExceptionally();
    stage.line.get(0).memberlist().shutdown();

    assertThat(stage.until(served::isDone)).isLessThan(Duration.ofMillis(500));
    assertThat(reasonOf(served)).isEqualTo(Reason.INSTANCE_GONE);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aHandOverWaitsForItAndTheCallerHearsOfItsEnd(long seed) {
    start(seed);
    length = Duration.ofSeconds(8);
    var call = requests.get(2).runNow(JOB);
    stage.run(1000);

    stage.stopInTheBackground(stage.line.get(0));
    stage.run(1000);
    dueEverywhere();

    assertThat(outcomeOf(call).exceptionType()).isNull();
    stage.run(2000);
    assertThat(log).containsExactly("began on 0", "ended", "scheduled on 1");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aCrashFailsTheCallAndTheRunIsNotRepeated(long seed) {
    start(seed);
    length = Duration.ofSeconds(8);
    var call = requests.get(2).runNow(JOB);
    stage.run(1000);

    stage.deployment.kill(stage.line.get(0));

    assertThat(stage.until(call::isDone)).isLessThan(Duration.ofSeconds(10));
    assertThat(reasonOf(call)).isEqualTo(Reason.INSTANCE_GONE);
    stage.run(20_000);
    assertThat(log).containsExactly("began on 0");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aCallEndsWhenTheOtherInstanceFallsSilentOrItsOwnNodeStops(long seed) {
    start(seed);
    length = Duration.ofMinutes(5);
    var silenced = requests.get(2).runNow(JOB);
    stage.run(1000);
    requests.get(0).close();
    assertThat(reasonOf(silenced)).isEqualTo(Reason.INSTANCE_GONE);

    var stopped = requests.get(1).runNow("unknown");
    stage.line.get(1).memberlist().shutdown();
    assertThat(reasonOf(stopped)).isEqualTo(Reason.INSTANCE_GONE);
    assertThat(reasonOf(requests.get(1).runNow(JOB))).isEqualTo(Reason.NO_INSTANCE);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void itFailsForAnUnknownNameAnInstanceThatTakesNoRequestsAndAJobThatNobodyHas(long seed) {
    startWithoutRequests(seed);
    var caller = open(stage.line.get(1));

    assertThat(reasonOf(caller.runNow("biling"))).isEqualTo(Reason.UNKNOWN_JOB);
    assertThat(reasonOf(caller.runNow(JOB))).isEqualTo(Reason.NO_INSTANCE);

    stage.coordinator(0).addJob("export", "nightly");
    stage.run(1000);
    stage.deployment.kill(stage.line.get(0));
    stage.run(10_000);
    assertThat(reasonOf(caller.runNow("export"))).isEqualTo(Reason.NO_INSTANCE);
  }
}
