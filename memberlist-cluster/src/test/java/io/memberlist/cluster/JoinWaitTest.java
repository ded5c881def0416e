package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.runnow.RunRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Instances that start together, and cannot reach each other at first. */
class JoinWaitTest {

  private static final String SEEDS = "io.memberlist.cluster.Stage#seeds";

  private final List<String> ran = new ArrayList<>();

  private static Stage apart(long seed, int size, Duration limit) {
    var stage =
        new Stage(
            seed,
            size,
            cluster ->
                new CronJobs(
                    cluster,
                    (each, builder) ->
                        builder.joinWait(limit, () -> each.memberlist().numMembers() == 1)));
    IntStream.range(0, size).forEach(stage.cluster.network()::isolate);
    for (int machine = 0; machine < size; machine++) {
      stage.launch(machine);
      stage.run(stage.random.nextInt(300));
    }
    return stage;
  }

  private static List<Long> secondsOf(Stage stage) {
    return stage.jobs.runs.stream()
        .map(CronJobs.Run::due)
        .filter(due -> due.job().equals(CronJobs.EVERY_SECOND))
        .map(CronJobs.Due::second)
        .toList();
  }

  private Consumer<Turn> run(Coordinator coordinator, String job) {
    return turn -> {
      ran.add(job);
      coordinator.ran(job, Duration.ZERO, null);
      turn.close();
    };
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void nothingRunsBeforeTheJoinAndThenTheLatestDueTimeOfEachJobRunsOnce(long seed) {
    var stage = apart(seed, 3, Duration.ofMinutes(1));
    stage.run(25_000);
    assertThat(stage.jobs.runs).isEmpty();

    stage.cluster.network().heal();
    stage.run(20_000);

    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(secondsOf(stage)).isNotEmpty().allMatch(second -> second >= 25);
    assertThat(stage.jobs.runs.stream().map(run -> run.due().job()))
        .containsAll(IntStream.range(2, 40).mapToObj(second -> "nightly-" + second).toList());
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aPeriodicJobWaitsAndThenRunsOnOneInstanceAndSoDoOtherCalls(long seed) {
    var stage = apart(seed, 3, Duration.ofMinutes(1));
    stage.jobs.coordinators.values().forEach(each -> each.addJob("daily", "fixedDelay P1D"));
    stage.run(10_000);

    for (var each : stage.jobs.coordinators.values()) {
      assertThat(each.periodic("daily", Duration.ofDays(1), run(each, "daily"))).isEmpty();
      assertThat(each.call("other", run(each, "other"))).isEmpty();
      assertThat(each.isCoordinator()).isFalse();
    }
    stage.run(10_000);
    assertThat(ran).isEmpty();
    assertThat(stage.jobs.events).isEmpty();

    stage.cluster.network().heal();
    stage.run(20_000);
    assertThat(ran).containsExactlyInAnyOrder("daily", "other");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void anInstanceThatStaysAloneBeginsAtTheLimitAndWarnsOnce(long seed) {
    var stage = apart(seed, 1, Duration.ofSeconds(20));

    stage.until(() -> !stage.jobs.runs.isEmpty());
    assertThat(stage.jobs.now() / CronJobs.SECOND).isEqualTo(20);
    stage.run(5000);

    assertThat(secondsOf(stage).get(0)).isBetween(19L, 20L);
    assertThat(stage.jobs.warnings()).filteredOn(line -> line.contains("join-wait")).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void zeroSwitchesTheWaitOff(long seed) {
    var stage = apart(seed, 1, Duration.ZERO);

    stage.until(() -> !stage.jobs.runs.isEmpty());

    assertThat(stage.jobs.now() / CronJobs.SECOND).isEqualTo(5);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aRunOnDemandWaitsForTheJoin(long seed) {
    var stage = apart(seed, 2, Duration.ofMinutes(1));
    var requests = new ArrayList<RunRequests>();
    stage.jobs.coordinators.forEach((instance, coordinator) -> {
      coordinator.addJob("reindex", "never");
      requests.add(
          RunRequests.open(
              instance.memberlist(),
              coordinator.election(),
              (job, turn) -> {
                turn.close();
                return CompletableFuture.completedFuture(
                    coordinator.election().ran(job, Duration.ZERO, null));
              }));
    });

    var run = requests.get(1).runNow("reindex");
    stage.run(20_000);
    assertThat(run).isNotDone();

    stage.cluster.network().heal();
    stage.until(run::isDone);
    assertThat(run.join().instance()).isEqualTo(stage.jobs.acting().get(0).name());
  }
}
