package io.memberlist.spring.internal.overview;

import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import io.memberlist.spring.internal.status.JobStatus.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges what the instances know of each job. */
final class MergedJobs {

  /** The order of precedence when instances report different origins for one job. */
  private static final List<Origin> BEST_KNOWN_FIRST =
      List.of(Origin.RUNNING_INSTANCE, Origin.FAILED_INSTANCE, Origin.REMOVED, Origin.RUN_ONCE);

  /**
   * A run that began within this time after a lost run's due time counts as that same run. A run is
   * lost if its instance failed before reporting the outcome.
   */
  private static final Duration SAME_RUN = Duration.ofSeconds(5);

  private MergedJobs() {}

  /**
   * Returns one merged status per job, sorted by name.
   *
   * @param remembered jobs from earlier reports, which count only if no report has them
   */
  static List<JobStatus> of(Map<String, InstanceReport> reports, List<JobStatus> remembered) {
    var accounts = new TreeMap<String, List<JobStatus>>();
    reports.forEach((instance, report) -> {
      for (var job : report.jobs()) {
        var known = accounts.computeIfAbsent(job.name(), unused -> new ArrayList<>());
        known.add(instance.equals(job.instance()) ? 0 : known.size(), job);
      }
    });
    remembered.forEach(job -> accounts.putIfAbsent(job.name(), List.of(job)));
    return accounts.values().stream().map(MergedJobs::merge).toList();
  }

  /**
   * Merges the reports of one job. For the schedule, instance and next run, the first report with a
   * value wins, and the assigned instance's report comes first. Runs are taken from all reports.
   */
  private static JobStatus merge(List<JobStatus> accounts) {
    var runs =
        Stream.concat(all(accounts, JobStatus::lastRun), all(accounts, JobStatus::lastFailure))
            .distinct()
            .toList();
    var running = all(accounts, JobStatus::runningSince).min(Comparator.naturalOrder());
    var waiting =
        running.isPresent()
            ? Optional.<JobStatus>empty()
            : accounts.stream().filter(job -> job.waitingSince() != null).findFirst();
    return new JobStatus(
        accounts.getFirst().name(),
        all(accounts, JobStatus::schedule).findFirst().orElse(null),
        all(accounts, JobStatus::instance).findFirst().orElse(null),
        latest(
            runs.stream().filter(run -> !run.lost() || (running.isEmpty() && isLast(run, runs)))),
        latest(runs.stream().filter(run -> !succeeded(run) && !hasOutcome(run, runs))),
        all(accounts, JobStatus::origin)
            .min(Comparator.comparing(BEST_KNOWN_FIRST::indexOf))
            .orElseThrow(),
        running.orElse(null),
        all(accounts, JobStatus::nextRun).findFirst().orElse(null),
        waiting.map(JobStatus::waitingSince).orElse(null),
        waiting.map(JobStatus::blockedBy).orElse(null));
  }

  /**
   * Returns whether no run with a known outcome has ended since {@code lost} was due. For a lost
   * run, whose instance failed, only the due time is known.
   */
  private static boolean isLast(Run lost, List<Run> runs) {
    return endedAfter(lost, runs).findAny().isEmpty();
  }

  /**
   * Returns whether a run reported as lost has a known outcome, as when its instance was only
   * partitioned.
   */
  private static boolean hasOutcome(Run run, List<Run> runs) {
    return run.lost()
        && endedAfter(run, runs)
            .filter(other -> other.instance().equals(run.instance()))
            .anyMatch(other -> other.started().isBefore(run.started().plus(SAME_RUN)));
  }

  private static Stream<Run> endedAfter(Run lost, List<Run> runs) {
    return runs.stream()
        .filter(run -> !run.lost() && !run.started().plus(run.duration()).isBefore(lost.started()));
  }

  static boolean succeeded(Run run) {
    return !run.lost() && run.exceptionType() == null;
  }

  private static @Nullable Run latest(Stream<Run> runs) {
    return runs.max(Comparator.comparing(Run::started)).orElse(null);
  }

  private static <T> Stream<T> all(
      List<JobStatus> accounts, Function<JobStatus, @Nullable T> part) {
    return accounts.stream().map(part).filter(Objects::nonNull);
  }

  static Map<String, Object> describe(JobStatus job) {
    return Fields.of("name", job.name())
        .and("schedule", job.schedule())
        .and("instance", job.instance())
        .and("lastRun", describe(job.lastRun()))
        .and("lastFailure", describe(job.lastFailure()))
        .and("runningSince", job.runningSince())
        .and("nextRun", job.nextRun())
        .and("waitingSince", job.waitingSince())
        .and("blockedBy", job.blockedBy())
        .and("removed", job.origin() == Origin.REMOVED ? true : null)
        .toMap();
  }

  private static @Nullable Map<String, Object> describe(@Nullable Run run) {
    if (run == null) {
      return null;
    }
    return Fields.of("instance", run.instance())
        .and("started", run.started())
        .and("durationMillis", run.lost() ? null : run.duration())
        .and("outcome", run.lost() ? "LOST" : succeeded(run) ? "SUCCESS" : "FAILURE")
        .and("exception", run.exceptionType())
        .toMap();
  }
}
