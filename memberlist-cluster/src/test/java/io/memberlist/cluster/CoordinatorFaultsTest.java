package io.memberlist.cluster;

import static io.memberlist.cluster.CronJobs.EVERY_SECOND;
import static io.memberlist.cluster.CronJobs.SECOND;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.network.Proxy;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** What becomes of the role and of cron jobs when the coordinator stops, fails or is cut off. */
class CoordinatorFaultsTest {

  private static final Duration SETTLE_TIME = ofSeconds(5);

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("io.memberlist.cluster.Stage#seeds")
  @interface Seeded {}

  private static Stage threeInstances(long seed) {
    return Stage.of(seed, 3, builder -> builder.minMembers(1 + (int) (seed % 2)));
  }

  private static void assertEveryDueTimeRanOnce(Stage stage) {
    stage.run(5000);
    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(stage.jobs.neverRan(stage.from)).isEmpty();
    assertThat(stage.jobs.reported()).noneMatch(due -> due.second() >= stage.from);
    assertThat(stage.jobs.longestOverlapNanos).isZero();
  }

  private static void assertNothingRanTwiceOrWasLostInSilence(Stage stage) {
    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(stage.jobs.reported()).containsAll(stage.jobs.neverRan(stage.from));
  }

  @Seeded
  void theSuccessorWorksWithinASecondOfTheLastRunningJob(long seed) {
    var stage = threeInstances(seed);
    var job = stage.coordinator(0).call("long", turn -> {}).orElseThrow();

    var handedOver = stage.coordinator(0).handOver();
    stage.run(8000);
    assertThat(handedOver).isNotDone();
    assertThat(stage.jobs.acting()).isEmpty();
    job.close();

    assertThat(stage.untilActing(1)).isLessThan(ofSeconds(1));
    assertThat(handedOver).isDone();
    assertEveryDueTimeRanOnce(stage);
  }

  @Seeded
  void aJobThatNeverEndsHoldsUpTheHandOverUntilTheLimit(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder.handOverTimeout(ofSeconds(3)));
    assertThat(stage.coordinator(0).call("endless", turn -> {})).isPresent();

    var unused = stage.coordinator(0).handOver();

    assertThat(stage.untilActing(1)).isBetween(ofSeconds(3), ofSeconds(4));
    assertThat(stage.jobs.warnings()).isEmpty();
    assertEveryDueTimeRanOnce(stage);
  }

  @Seeded
  void everyDueTimeRunsOnceInARollingRestartAtAnyPace(long seed) {
    var stage = threeInstances(seed);
    stage.jobs.jobLength = ofMillis(stage.random.nextInt(400));
    int pace = List.of(100, 1000, 5000).get((int) (seed % 3));

    for (int step = 0; step < 6; step++) {
      var old = stage.line.get(step);
      stage.deployment.stop(old);
      stage.run(stage.random.nextInt(pace));
      stage.launch(old.machine().number());
      stage.run(100 + stage.random.nextInt(pace));
    }

    assertThat(stage.untilActing(6)).isLessThan(ofSeconds(1));
    assertEveryDueTimeRanOnce(stage);
  }

  @Seeded
  void dueTimesThatNoNewcomerCanInheritAreReported(long seed) {
    var stage = Stage.of(seed, 2, builder -> builder);
    stage.jobs.inherits = false;
    var job = stage.coordinator(0).call("long", turn -> {}).orElseThrow();
    var unused = stage.coordinator(0).handOver();
    stage.run(3000);
    stage.launch(2);
    stage.run(1000);

    stage.deployment.stop(stage.line.get(1));
    job.close();
    stage.untilActing(2);
    stage.run(3000);

    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void aKilledOneIsReplacedInTimeDespiteACrashLoopAndNightlyJobsAreMadeUpFor(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    var first = stage.line.get(0);
    crashLoop(stage, stage.line.get(2), 20);

    if (seed % 2 == 0) {
      stage.deployment.kill(first);
    } else {
      stage.deployment.powerOff(first);
    }
    stage.untilVerdictOn(first);

    assertThat(stage.untilActing(1)).isLessThanOrEqualTo(SETTLE_TIME);
    stage.run(3000);
    assertNothingRanTwiceOrWasLostInSilence(stage);
    assertThat(stage.jobs.neverRan(stage.from))
        .isNotEmpty()
        .allMatch(due -> due.job().equals(EVERY_SECOND));
    assertThat(stage.coordinator(1).skipped()).isPositive();
  }

  /** This is why the successor waits after a verdict of a crash as long as after any other. */
  @Test
  void aLivingOneThatShowsEverySignOfACrashForSomeSecondsIsNotReplaced() {
    var stage = Stage.of(1, 3, builder -> builder);
    var network = stage.cluster.network();
    int first = stage.line.get(0).machine().number();
    for (int other : numbers(stage.line.subList(1, 3))) {
      network.firewall(first, other, Firewall.DROP_UDP);
      network.firewall(other, first, Firewall.DROP_UDP);
    }
    network.proxy(first, Proxy.DOWN);
    assertThat(stage.until(() -> stage.coordinator(1).current().isEmpty()))
        .isLessThan(ofSeconds(1));

    stage.run(2500);
    network.removeFirewalls();
    network.proxy(first, Proxy.UP);
    stage.run(8000);

    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(stage.jobs.longestOverlapNanos).isZero();
  }

  private static void crashLoop(Stage stage, Instance victim, int rounds) {
    stage.deployment.kill(victim);
    var clock = stage.cluster.clock();
    clock.after(
        ofMillis(700),
        () -> {
          var next = stage.deployment.launch(victim.machine());
          if (rounds > 0) {
            clock.after(ofMillis(900), () -> crashLoop(stage, next, rounds - 1));
          }
        });
  }

  @Seeded
  void aRunThatACrashInterruptedIsReportedAndNotRepeated(long seed) {
    var stage = threeInstances(seed);
    int before = stage.jobs.runs.size();
    stage.until(() -> stage.jobs.runs.size() > before);
    var interrupted = stage.jobs.runs.get(before).due();

    stage.deployment.kill(stage.line.get(0));
    stage.untilActing(1);
    stage.run(2000);

    assertThat(stage.jobs.reported()).contains(interrupted);
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void oneThatReturnsUnderItsNameGetsInLineAtTheEnd(long seed) {
    var stage = threeInstances(seed);
    var first = stage.line.get(0);

    stage.deployment.powerOff(first);
    stage.run(stage.random.nextInt(3000));
    stage.launch(first.machine().number());
    stage.untilActing(1);
    stage.run(10_000);

    assertThat(stage.jobs.named()).containsExactly(Optional.of(stage.line.get(1).name()));
    assertThat(stage.jobs.longestOverlapNanos).isZero();
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void oneThatReturnsAtAnotherAddressWaitsUntilTheOthersAnswer(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    var first = stage.line.get(0);

    stage.deployment.kill(first);
    stage.run(stage.random.nextInt(12_000));
    first.machine().move(stage.cluster.newAddress());
    stage.launch(first.machine().number());
    stage.cluster.awaitConverged(ofSeconds(180));
    stage.run(10_000);

    assertThat(stage.jobs.longestOverlapNanos).isZero();
    assertThat(stage.jobs.named()).containsExactly(Optional.of(stage.line.get(1).name()));
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void aPausedOneRunsNothingBeforeItKnowsThatItHasTheRole(long seed) {
    var stage = threeInstances(seed);
    var first = stage.line.get(0);

    stage.run(stage.jobs.now() % SECOND < SECOND / 10 ? 100 : 0); // not in the middle of a job
    first.machine().pause(ofMillis(List.of(1500, 10_000, 100_000, 30_000).get((int) (seed % 4))));
    stage.until(() -> !first.stalled());

    assertThat(stage.coordinator(0).isCoordinator()).isFalse();
    assertThat(stage.coordinator(0).call("other", Coordinator.Turn::close)).isEmpty();
    stage.untilActing(0);
    stage.run(3000);
    assertThat(stage.jobs.longestOverlapNanos).isZero();
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void aPausedOneMakesUpForWhatAnotherKnowsNotToHaveRun(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);

    stage.line.get(0).machine().pause(ofMillis(1500));
    stage.deployment.kill(stage.line.get(2));
    stage.run(15_000);

    assertThat(stage.jobs.neverRan(stage.from)).allMatch(due -> due.job().equals(EVERY_SECOND));
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void aPauseOfOneThatHasLeftAndStillDrainsIsNoWarning(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    var leaving = stage.line.get(2).machine();
    stage.jobs.unscheduled.add(stage.line.get(2));
    stage.until(stage.coordinator(2).handOver()::isDone);
    stage.until(leaving.leave()::done);

    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.cluster");
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    logger.addAppender(log);
    try {
      leaving.pause(ofMillis(1500));
      stage.run(15_000);
    } finally {
      logger.detachAppender(log);
    }

    assertThat(log.list).noneMatch(line -> line.getLevel() == Level.WARN);
  }

  @Seeded
  void aPausedOneSkipsWhatNobodyIsLeftToKnowOf(long seed) {
    var stage = Stage.of(seed, 2, builder -> builder);

    stage.line.get(0).machine().pause(ofSeconds(40));
    stage.untilActing(1);
    stage.run(3000);
    stage.deployment.kill(stage.line.get(1));
    stage.until(() -> !stage.line.get(0).stalled());
    stage.untilActing(0);
    stage.run(3000);

    assertThat(stage.jobs.warnings()).anyMatch(line -> line.contains("paused or not listed"));
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void withAMajorityAPartitionHasOneCoordinatorAndNothingIsReplayed(long seed) {
    int size = seed % 3 == 0 ? 9 : 3;
    var stage = Stage.of(seed, size, builder -> builder.minMembers(size / 2 + 1));
    var minority = stage.line.subList(0, 1 + stage.random.nextInt(size / 2));
    var majority = stage.line.subList(minority.size(), size);
    long cutAt = stage.jobs.now();

    stage.cluster.network().partition(numbers(minority), numbers(majority));
    assertThat(stage.until(() -> !stage.coordinator(0).isCoordinator())).isLessThan(ofSeconds(2));
    stage.untilActing(minority.size());
    stage.run(15_000);
    assertThat(stage.coordinator(0).vacancy()).isGreaterThan(ofSeconds(15));
    assertThat(stage.jobs.warnings()).anyMatch(line -> line.contains("no coordinator for 15 s"));
    long healedAt = stage.jobs.now();
    stage.cluster.network().heal();
    stage.untilActing(0);
    stage.run(3000);

    assertThat(stage.jobs.runs)
        .filteredOn(run -> minority.contains(run.on()))
        .extracting(run -> run.due().second() * SECOND)
        .noneMatch(due -> due > cutAt && due < healedAt);
    assertThat(stage.jobs.longestOverlapNanos).isZero();
    assertThat(stage.coordinator(0).vacancy()).isZero();
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void whereNoSideHadAMajorityNothingIsReplayedEither(long seed) {
    var stage = Stage.of(seed, 2, builder -> builder.minMembers(2));

    stage.cluster.network().isolate(stage.line.get(0).machine().number());
    stage.run(20_000);
    long healedAt = stage.jobs.now();
    stage.cluster.network().heal();
    stage.untilActing(0);
    stage.run(3000);

    assertThat(stage.jobs.runs)
        .filteredOn(run -> run.at() > healedAt)
        .isNotEmpty()
        .allMatch(run -> run.due().second() * SECOND > healedAt);
    assertNothingRanTwiceOrWasLostInSilence(stage);
  }

  @Seeded
  void withoutAMajorityEachSideHasOneUntilTheHealing(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);

    stage.cluster.network().isolate(stage.line.get(0).machine().number());
    stage.until(() -> stage.jobs.acting().size() == 2);
    stage.cluster.network().heal();
    stage.cluster.awaitConverged(ofSeconds(90));
    stage.run(1000);

    assertThat(stage.jobs.acting()).containsExactly(stage.line.get(0));
  }

  private static List<Integer> numbers(List<Instance> side) {
    return side.stream().map(each -> each.machine().number()).toList();
  }
}
