package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.coordinator.Election;
import io.memberlist.spring.internal.telemetry.FeatureMeters;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The job meters. They are tagged "job.name", because Prometheus uses "job" for the scrape target.
 */
final class JobMeters {

  private static final String NAME = "job.name";

  private record Series(String job, boolean success) {}

  private final Memberlist node;
  private final Election election;
  private final Map<String, Schedule> schedules = new ConcurrentHashMap<>();
  private final Map<String, Gauge> gauges = new HashMap<>();
  private final Map<Series, Timer> timers = new HashMap<>();
  private @Nullable MeterRegistry registry;
  private Tags tags = Tags.empty();

  private JobMeters(Memberlist node, Election election) {
    this.node = node;
    this.election = election;
  }

  static JobMeters register(
      Memberlist node, Election election, ConfigurableApplicationContext context) {
    var meters = new JobMeters(node, election);
    FeatureMeters.register(context, meters::bind);
    return meters;
  }

  /**
   * Registers the meters, and returns those that {@link FeatureMeters} should manage. The meters of
   * individual jobs are not among them: jobs come and go, so this class removes those itself.
   */
  private synchronized List<Meter> bind(MeterRegistry found, Tags common) {
    registry = found;
    tags = common;
    schedules.forEach(this::add);
    return List.of(
        Gauge.builder("memberlist.job.awaiting.join", () -> election.awaitsJoin() ? 1 : 0)
            .description("1 while this instance holds its scheduled jobs back until it has joined")
            .tags(common)
            .register(found));
  }

  /**
   * Adds a job's meters. The timers are registered before the first run, which a rate query would
   * otherwise miss.
   */
  synchronized void add(String job, Schedule schedule) {
    schedules.put(job, schedule);
    var bound = registry;
    if (bound != null) {
      timer(bound, new Series(job, true));
      timer(bound, new Series(job, false));
      gauges.put(
          job,
          Gauge.builder("memberlist.job.overdue", () -> overdueSeconds(job))
              .description("For how long a successful run of the job on any instance is overdue")
              .baseUnit("seconds")
              .tags(tags.and(NAME, job))
              .register(bound));
    }
  }

  synchronized void remove(String job) {
    schedules.remove(job);
    var gauge = gauges.remove(job);
    if (registry != null && gauge != null) {
      registry.remove(gauge);
    }
  }

  synchronized void ran(String job, Duration duration, boolean success) {
    if (registry != null) {
      timer(registry, new Series(job, success)).record(duration);
    }
  }

  private Timer timer(MeterRegistry bound, Series series) {
    return timers.computeIfAbsent(
        series,
        key ->
            Timer.builder("memberlist.job.runs")
                .description("Runs of a job on this instance")
                .tags(tags.and(NAME, key.job, "outcome", key.success ? "success" : "failure"))
                .register(bound));
  }

  /**
   * Returns by how many seconds a successful run is overdue, allowing for the last run's duration.
   * Returns zero if the node is not running, because it then hears of no runs.
   */
  private double overdueSeconds(String name) {
    var schedule = schedules.get(name);
    if (schedule == null || node.status() != Memberlist.Status.RUNNING) {
      return 0;
    }
    var job = election.job(name).job();
    var usual = job.lastRun() == null ? Duration.ZERO : job.lastRun().duration();
    return schedule
        .afterSuccess(job.lastSuccess())
        .map(due -> Math.max(0, Duration.between(due.plus(usual), Instant.now()).toSeconds()))
        .orElse(0L);
  }

  synchronized void close() {
    var bound = registry;
    registry = null;
    if (bound != null) {
      gauges.values().forEach(bound::remove);
      timers.values().forEach(bound::remove);
    }
  }
}
