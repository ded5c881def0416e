package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Outcome;
import io.memberlist.cluster.internal.coordinator.JobView.AddedBy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The latest run of each job that has ended on any instance. Thread-safe. */
final class JobRecords {

  /** A run's outcome and the local monotonic time it was stored, used to keep its age current. */
  private record Entry(Outcome outcome, long at) {
    Outcome asOf(long now) {
      return outcome.olderBy(Math.max(0, now - at));
    }
  }

  private final Channel channel;
  private final Clocks clocks;
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  /** The latest run of each job that another instance has reported. */
  private final Map<String, Entry> elsewhere = new HashMap<>();

  private final Map<String, Job.Run> lostRuns = new HashMap<>();
  private final Map<String, Job.Run> lastFailures = new HashMap<>();
  private final Set<String> untold = new LinkedHashSet<>();
  private boolean warned;

  JobRecords(Channel channel, Clocks clocks) {
    this.channel = channel;
    this.clocks = clocks;
  }

  /** Notes a run that has just ended on this instance. */
  synchronized Job.Run ran(
      String job, String schedule, String local, Duration duration, @Nullable Throwable failure) {
    var known = entries.get(job);
    long end = clocks.millis();
    long earlierSuccess = known == null ? 0 : known.outcome.succeeded();
    var outcome =
        new Outcome(
            job,
            schedule,
            known == null ? end : Math.max(end, known.outcome.version() + 1),
            local,
            end - duration.toMillis(),
            duration.toNanos(),
            failure == null ? "" : failure.getClass().getName(),
            failure == null ? end : earlierSuccess,
            0);
    untold.add(job);
    put(outcome);
    return runOf(outcome);
  }

  /** Describes a run that has just ended on this instance, and keeps no record of it. */
  Job.Run unrecorded(String local, Duration duration, @Nullable Throwable failure) {
    var started = Instant.ofEpochMilli(clocks.millis() - duration.toMillis());
    return new Job.Run(
        local, started, duration, failure == null ? null : failure.getClass().getName());
  }

  synchronized void heard(Outcome outcome) {
    var known = entries.get(outcome.job());
    if (known == null || outcome.version() > known.outcome.version()) {
      elsewhere.put(outcome.job(), new Entry(outcome, channel.nanoTime()));
      put(outcome);
    }
  }

  /** Records a scheduled run as lost, because its instance went away without reporting the end. */
  synchronized void lost(String job, String instance, long due) {
    var known = entries.get(job);
    if ((known == null || known.outcome.version() < due)
        && lostRuns.size() < RunHistory.MOST_JOBS) {
      var duration = Duration.ofMillis(Math.max(0, clocks.millis() - due));
      lostRuns.put(job, new Job.Run(instance, Instant.ofEpochMilli(due), duration, null));
    }
  }

  /**
   * Updates a job's last failure from a new outcome. A run is recorded as lost if its instance
   * vanished mid-run. The lost run becomes the last failure when another run's outcome follows it.
   * If its own outcome arrives instead, its instance was only unreachable.
   */
  private void noteFailures(Outcome outcome) {
    var run = runOf(outcome);
    var lost = lostRuns.get(outcome.job());
    if (lost != null && outcome.version() >= lost.started().toEpochMilli()) {
      lostRuns.remove(outcome.job());
      if (run.started().isAfter(lost.started().plus(lost.duration()))
          || !run.instance().equals(lost.instance())) {
        lastFailures.put(outcome.job(), lost);
      }
    }
    if (run.exceptionType() != null) {
      lastFailures.put(outcome.job(), run);
    }
  }

  private void put(Outcome outcome) {
    noteFailures(outcome);
    entries.remove(outcome.job());
    entries.put(outcome.job(), new Entry(outcome, channel.nanoTime()));
    if (entries.size() <= RunHistory.MOST_JOBS) {
      return;
    }
    // Evict the oldest job without a schedule, or else the new entry, so that job names generated
    // at run time do not displace the application's scheduled jobs.
    var oldest =
        entries.values().stream()
            .map(Entry::outcome)
            .filter(each -> each.schedule().isEmpty())
            .findFirst()
            .orElse(outcome)
            .job();
    entries.remove(oldest);
    elsewhere.remove(oldest);
    untold.remove(oldest);
    lastFailures.remove(oldest);
    if (!warned) {
      warned = true;
      Election.LOG.warn(
          "Only {} jobs keep a record of their last run; use fewer job names",
          RunHistory.MOST_JOBS);
    }
  }

  /** Returns the runs on this instance that the others have not been told of. */
  synchronized List<Outcome> takeUntold() {
    long now = channel.nanoTime();
    var result = untold.stream().map(entries::get).filter(Objects::nonNull).toList();
    untold.clear();
    return result.stream().map(entry -> entry.asOf(now)).toList();
  }

  synchronized List<Outcome> all() {
    long now = channel.nanoTime();
    return entries.values().stream().map(entry -> entry.asOf(now)).toList();
  }

  synchronized Set<String> names() {
    var names = new TreeSet<>(entries.keySet());
    names.addAll(lostRuns.keySet());
    return names;
  }

  /** Returns how much of the period is left that began with the job's last run elsewhere. */
  synchronized long nanosLeftAfterRunElsewhere(String job, Period period) {
    var entry = elsewhere.get(job);
    if (entry == null) {
      return 0;
    }
    var run = entry.asOf(channel.nanoTime());
    return period.nanos() - run.ageNanos() - (period.isRate() ? run.durationNanos() : 0);
  }

  /**
   * Returns the job's latest run if it began on this instance less than {@code nanos} ago. The age
   * of a run elsewhere lacks the time for which its report was under way.
   */
  synchronized Optional<Job.Run> begunHereWithin(String job, long nanos) {
    var entry = entries.get(job);
    var heard = elsewhere.get(job);
    if (entry == null || (heard != null && heard.outcome.equals(entry.outcome))) {
      return Optional.empty();
    }
    var run = entry.asOf(channel.nanoTime());
    return run.ageNanos() + run.durationNanos() < nanos
        ? Optional.of(runOf(run))
        : Optional.empty();
  }

  /** Returns the schedule that the job had at its last run, or null if it had none. */
  synchronized @Nullable String scheduleOf(String job) {
    var entry = entries.get(job);
    return entry == null || entry.outcome.schedule().isEmpty() ? null : entry.outcome.schedule();
  }

  synchronized JobView describe(
      String job, @Nullable String schedule, @Nullable String instance, AddedBy addedBy) {
    var entry = entries.get(job);
    var run = entry == null ? null : runOf(entry.outcome);
    long succeeded = entry == null ? 0 : entry.outcome.succeeded();
    var success = succeeded == 0 ? null : Instant.ofEpochMilli(succeeded);
    var lost = lostRuns.get(job);
    return new JobView(
        new Job(job, schedule, instance, run, success),
        addedBy,
        lost,
        lost != null ? lost : lastFailures.get(job));
  }

  private static Job.Run runOf(Outcome outcome) {
    return new Job.Run(
        outcome.instance(),
        Instant.ofEpochMilli(outcome.started()),
        Duration.ofNanos(outcome.durationNanos()),
        outcome.failure().isEmpty() ? null : outcome.failure());
  }
}
