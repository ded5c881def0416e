package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.coordinator.JobView;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/** Reports the status of the jobs, once this instance has entered the election. */
final class JobsStatus implements FeatureStatus {

  private static final String BEAN_NAME = "memberlistJobsStatus";

  private final Memberlist node;
  private final JobRunner runner;

  private JobsStatus(Memberlist node, JobRunner runner) {
    this.node = node;
    this.runner = runner;
  }

  /**
   * Registers this status and the bean that makes shutdown wait for runs on demand, unless another
   * coordinator already has.
   */
  static void register(SingletonBeanRegistry beans, Memberlist node, JobRunner runner) {
    if (!beans.containsSingleton(BEAN_NAME)) {
      beans.registerSingleton(BEAN_NAME, new JobsStatus(node, runner));
      beans.registerSingleton("memberlistManualRuns", runner.manualRuns());
    }
  }

  @Override
  public List<JobStatus> jobs() {
    var election = runner.election();
    var views = new TreeMap<String, JobView>();
    election.jobs().forEach(view -> views.put(view.job().name(), view));
    var running = runner.running();
    // The election lists a runOnce job only after its first run has ended, so add the running ones.
    running.forEach(run -> views.computeIfAbsent(run.job, election::job));
    var now = Instant.now();
    return views.values().stream().map(view -> describe(view, running, now)).toList();
  }

  private JobStatus describe(JobView view, List<JobRun> running, Instant now) {
    var job = view.job();
    var runningSince =
        oldest(running.stream().filter(run -> run.job.equals(job.name())).toList())
            .map(JobRun::started)
            .orElse(null);
    var times = runner.times(job.name());
    boolean here = node.config().name().equals(job.instance());
    boolean elsewhere = !here && job.instance() != null;
    var last = JobRunner.lastRun(view);
    var notBefore = now.minus(runner.election().sinceWaits(job.name()));
    Optional<Instant> next = Optional.empty();
    if (times != null && !elsewhere) {
      next = times.nextRun(now, last, notBefore);
    } else if (times != null && times.schedule.isCron()) {
      next = times.nextCall(now);
    }
    boolean mayWait =
        runningSince == null && !elsewhere && node.status() == Memberlist.Status.RUNNING;
    var waitingSince = mayWait ? waitingSince(view, times, now, notBefore).orElse(null) : null;
    var blockers = running.stream().filter(JobRun::holdsScheduler).toList();
    return new JobStatus(
        job.name(),
        job.schedule(),
        job.instance(),
        run(last, view.lost() != null),
        run(view.lastFailure(), true),
        origin(view),
        runningSince,
        next.orElse(null),
        waitingSince,
        waitingSince != null && here ? oldest(blockers).map(run -> run.job).orElse(null) : null);
  }

  private static Optional<JobRun> oldest(List<JobRun> runs) {
    return runs.stream().min(Comparator.comparing(run -> Objects.requireNonNull(run.started())));
  }

  /**
   * Returns when an overdue job should have started, but no time earlier than {@code notBefore}.
   */
  private static Optional<Instant> waitingSince(
      JobView view, @Nullable JobTimes times, Instant now, Instant notBefore) {
    var last = JobRunner.lastRun(view);
    if (times != null) {
      return times.waitingSince(now, last, notBefore);
    }
    var schedule = view.job().schedule();
    if (view.addedBy() != JobView.AddedBy.FAILED_INSTANCE || schedule == null) {
      return Optional.empty();
    }
    var after = last != null ? JobTimes.end(last) : notBefore;
    return Schedule.parse(schedule)
        .next(after, after)
        .map(due -> JobTimes.latest(due, notBefore))
        .filter(now::isAfter);
  }

  private Origin origin(JobView view) {
    var job = view.job();
    return switch (view.addedBy()) {
      case RUNNING_INSTANCE -> Origin.RUNNING_INSTANCE;
      case FAILED_INSTANCE -> Origin.FAILED_INSTANCE;
      case NOBODY -> job.schedule() == null ? Origin.RUN_ONCE : Origin.REMOVED;
    };
  }

  /** Converts a run for the report. A failure without an exception is marked as lost. */
  private static JobStatus.@Nullable Run run(Job.@Nullable Run run, boolean isFailure) {
    return run == null
        ? null
        : new JobStatus.Run(
            run.instance(),
            run.started(),
            run.duration(),
            run.exceptionType(),
            isFailure && run.exceptionType() == null);
  }
}
