package io.memberlist.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The holder stops as a Spring application does, during a run of up to two minutes, while the
 * rollout goes on around it. {@code -Dcoordinator.campaigns} sets the number of seeds.
 */
@Tag("long")
class LongRunCampaignTest {

  private static final String JOB = "export";
  private static final Duration DAY = Duration.ofDays(1);

  /** What happens to the stopping instance before its run ends. */
  enum Mishap {
    NONE,
    PAUSE,
    INTERRUPT,
    KILL,
    POWER_OFF
  }

  static Stream<Arguments> stops() {
    return LongStream.range(0, Long.getLong("coordinator.campaigns", 8))
        .boxed()
        .flatMap(seed -> Stream.of(Mishap.values()).map(each -> Arguments.of(seed, each)));
  }

  private Stage stage;
  private boolean cron;

  /** When each run after the long one began. */
  private final List<Long> laterRuns = new ArrayList<>();

  @ParameterizedTest(name = "seed {0}, {1}")
  @MethodSource("stops")
  void theRunIsNeverOverlappedAndCountsUnlessItWasCutShort(long seed, Mishap mishap) {
    stage = Stage.of(seed, 3, 2, builder -> builder);
    cron = seed % 2 == 0;
    var holder = stage.line.getFirst();
    var turn = beginLongRun();

    var handedOver = stage.coordinator(0).handOver();
    stage.jobs.unscheduled.add(holder);
    stage.until(handedOver::isDone);
    holder.memberlist().leave(ofSeconds(5));
    stage.coordinator(0).election().passOnDueTimes();
    callNextRun(1);
    callNextRun(2);
    replaceSomeOthers();
    suffer(holder, mishap);
    assertThat(laterRuns).as("runs beside the long one").isEmpty();
    long end = stage.jobs.now();
    if (!holder.exited()) {
      stage.coordinator(0).ran(JOB, Duration.ZERO, null);
      turn.close();
      stage.run(1 + stage.random.nextInt(300));
      holder.memberlist().shutdown();
    }
    stage.run(60_000);

    boolean finished = mishap == Mishap.NONE || mishap == Mishap.PAUSE;
    assertThat(laterRuns).hasSize(finished && !cron ? 0 : 1);
    assertThat(laterRuns).allMatch(at -> at - end < ofSeconds(holder.crashed() ? 31 : 2).toNanos());
    assertThat(stage.jobs.warnings())
        .filteredOn(line -> line.startsWith("Skipped " + JOB))
        .hasSize(cron && !finished ? 1 : 0);
    assertThat(stage.jobs.ranTwice()).isEmpty();
  }

  private Turn beginLongRun() {
    stage.jobs.coordinators.values().forEach(each -> each.addJob(JOB, "daily"));
    stage.run(2000);
    Turn turn;
    if (cron) {
      var granted = stage.coordinator(0).due(JOB, Instant.ofEpochSecond(1), Turn::close);
      stage.until(granted::isDone);
      turn = granted.join().orElseThrow();
    } else {
      turn = stage.coordinator(0).periodic(JOB, DAY, Turn::close).orElseThrow();
    }
    stage.run(stage.random.nextInt(5000));
    return turn;
  }

  /** Does what the scheduler of the instance at that place in line does. */
  private void callNextRun(int place) {
    var coordinator = stage.coordinator(place);
    if (cron) {
      coordinator.runOnce(
          JOB, Instant.ofEpochSecond(2), Runnable::run, () -> laterRuns.add(stage.jobs.now()));
    } else {
      coordinator
          .periodic(JOB, DAY, turn -> runLater(coordinator, turn))
          .ifPresent(turn -> runLater(coordinator, turn));
    }
  }

  private void runLater(Coordinator coordinator, Turn turn) {
    laterRuns.add(stage.jobs.now());
    coordinator.ran(JOB, Duration.ZERO, null);
    turn.close();
  }

  private void replaceSomeOthers() {
    for (int place = 1, last = stage.random.nextInt(3); place <= last; place++) {
      stage.run(stage.random.nextInt(10_000));
      stage.launch(2 + place);
      stage.coordinator(2 + place).addJob(JOB, "daily");
      stage.run(2000 + stage.random.nextInt(10_000));
      callNextRun(2 + place);
      stage.deployment.stop(stage.line.get(place));
    }
  }

  private void suffer(Instance holder, Mishap mishap) {
    stage.run(stage.random.nextInt(60_000));
    switch (mishap) {
      case NONE -> {}
      case PAUSE -> {
        var pause = ofMillis(stage.random.nextInt(25_000));
        holder.machine().pause(pause);
        stage.run(pause.toMillis() + stage.random.nextInt(10_000));
      }
      case INTERRUPT -> {
        stage.coordinator(0).election().expectInterrupts();
        stage.run(stage.random.nextInt(40_000));
      }
      case KILL -> stage.deployment.kill(holder);
      case POWER_OFF -> stage.deployment.powerOff(holder);
    }
  }
}
