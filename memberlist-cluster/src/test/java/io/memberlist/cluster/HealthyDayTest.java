package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.Period;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Six hours of jobs with ordinary periods, among rollouts and scaling at random moments. {@code
 * -Dcoordinator.days} sets the number of seeds.
 */
@Tag("long")
class HealthyDayTest {

  private static final long SECOND = DifferingInstances.SECOND;
  private static final Duration DAY = Duration.ofHours(6);
  private static final int MACHINES = 5;
  private static final List<Integer> MINUTES = List.of(5, 60);

  /** A hand-over waits for the runs in progress, which take less than ten seconds. */
  private static final long HAND_OVER = 11 * SECOND;

  private record PeriodicRun(Instance on, long start, long end) {}

  /** Adds timers like those of Spring's scheduler to the cron jobs. */
  private final class Application extends DifferingInstances {
    final Map<Period, List<PeriodicRun>> periodicRuns = new LinkedHashMap<>();
    int moves = -1;

    Application(SimCluster cluster) {
      super(cluster);
      for (int minutes : MINUTES) {
        periodicRuns.put(new Period(Duration.ofMinutes(minutes), true), new ArrayList<>());
        periodicRuns.put(new Period(Duration.ofMinutes(minutes), false), new ArrayList<>());
      }
      settings = builder -> builder.listener(Runnable::run, held -> moves += held ? 1 : 0);
      traits =
          app -> {
            app.ready = false;
            MINUTES.forEach(minutes -> app.has("cron " + minutes, 60 * minutes));
          };
    }

    @Override
    public void launch(Instance instance) {
      super.launch(instance);
      var app = apps.get(instance);
      app.after(Duration.ofSeconds(1 + random.nextInt(5)), () -> app.ready = true);
      for (var period : periodicRuns.keySet()) {
        app.coordinator.addJob(period.toString(), "periodic");
        app.after(Duration.ofMillis(100), () -> call(app, period));
      }
    }

    private void call(App app, Period period) {
      if (!app.instance.stopping()) {
        var took =
            app.coordinator
                .election()
                .periodic(period.toString(), period, turn -> run(app, period, turn))
                .map(turn -> run(app, period, turn))
                .orElse(Duration.ZERO);
        app.after(
            period.length().plus(period.isRate() ? Duration.ZERO : took), () -> call(app, period));
      }
    }

    private Duration run(App app, Period period, Turn turn) {
      var length = randomLength();
      periodicRuns.get(period).add(new PeriodicRun(app.instance, now(), now() + length.toNanos()));
      app.after(
          length,
          () -> {
            app.coordinator.ran(period.toString(), length, null);
            turn.close();
          });
      return length;
    }
  }

  private Random random;
  private Application jobs;
  private Deployment deployment;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("coordinator.days", 1));
  }

  private Duration randomLength() {
    return Duration.ofMillis(1 + random.nextInt(9999));
  }

  private void startInstance() {
    var busy = deployment.running().stream().map(Instance::machine).toList();
    var free = jobs.cluster.nodes().stream().filter(each -> !busy.contains(each)).toList();
    deployment.launch(free.get(random.nextInt(free.size())));
    jobs.cluster.run(Duration.ofSeconds(6 + random.nextInt(30)));
  }

  private void change() {
    var old = new ArrayList<>(deployment.running());
    if (random.nextBoolean()) {
      Collections.shuffle(old, random);
    }
    int kind = random.nextInt(4);
    if (kind == 0 && old.size() < MACHINES - 1) {
      startInstance();
    } else if (kind == 1 && old.size() > 1) {
      deployment.stop(old.get(0));
    } else {
      for (var instance : old) {
        startInstance();
        deployment.stop(instance);
      }
    }
  }

  /** Half of the changes begin shortly before the cron jobs are due, where most can go wrong. */
  private Duration untilNextChange() {
    long seconds = 60 + random.nextInt(2400);
    long intoPeriod = (jobs.now() / SECOND + seconds) % 300;
    return Duration.ofSeconds(
        random.nextBoolean() ? seconds : seconds + 300 - intoPeriod - random.nextInt(40));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eachCronTimeRunsOncePeriodsAreKeptAndNothingWarns(long seed) {
    random = new Random(seed);
    jobs = new Application(SimCluster.of(seed).nodes(MACHINES).improved().off());
    deployment = new Deployment(jobs.cluster, jobs);
    startInstance();
    while (jobs.now() < DAY.toNanos()) {
      jobs.jobLength = randomLength();
      jobs.cluster.run(untilNextChange());
      change();
    }
    long end = jobs.now() / SECOND;
    jobs.cluster.run(Duration.ofSeconds(20));

    assertThat(jobs.moves).isPositive();
    assertThat(jobs.warnings()).isEmpty();
    assertThat(jobs.apps.values()).allMatch(app -> app.coordinator.skipped() == 0);
    for (int minutes : MINUTES) {
      long step = 60L * minutes;
      assertThat(jobs.runs.stream().map(DifferingInstances.Run::due))
          .filteredOn(due -> due.job().equals("cron " + minutes) && due.second() <= end)
          .extracting(DifferingInstances.Due::second)
          .isEqualTo(
              LongStream.iterate(step, due -> due <= end, due -> due + step).boxed().toList());
    }
    jobs.periodicRuns.forEach(this::assertPeriodIsKept);
  }

  private void assertPeriodIsKept(Period period, List<PeriodicRun> runs) {
    int early = 0;
    for (int i = 1; i < runs.size(); i++) {
      var before = runs.get(i - 1);
      var run = runs.get(i);
      long delay = run.start - dueAfter(period, before);
      assertThat(run.start).as("start of %s", run).isGreaterThanOrEqualTo(before.end);
      assertThat(delay)
          .as("delay of %s with %s", run, period)
          .isLessThan(run.on == before.on ? SECOND : HAND_OVER);
      early += delay < -SECOND ? 1 : 0;
    }
    assertThat(early).as("shorter gaps with %s", period).isLessThanOrEqualTo(jobs.moves);
    assertThat(jobs.now() - dueAfter(period, runs.get(runs.size() - 1))).isLessThan(SECOND);
  }

  private static long dueAfter(Period period, PeriodicRun run) {
    var due = period.after(Instant.EPOCH.plusNanos(run.start), Instant.EPOCH.plusNanos(run.end));
    return Duration.between(Instant.EPOCH, due).toNanos();
  }
}
