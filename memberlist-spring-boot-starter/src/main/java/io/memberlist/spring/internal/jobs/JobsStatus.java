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

/** Reports the jobs, once the instance is in the election. */
public final class JobsStatus implements FeatureStatus {

  private static final String BEAN_NAME = "memberlistJobsStatus";

  private final Memberlist node;
  private final JobRunner runner;

  private JobsStatus(Memberlist node, JobRunner runner) {
    this.node = node;
    this.runner = runner;
  }

  /** Registers the status, unless another coordinator of the application has done so. */
  public static void register(SingletonBeanRegistry beans, Memberlist node, JobRunner runner) {
    if (!beans.containsSingleton(BEAN_NAME)) {
      beans.registerSingleton(BEAN_NAME, new JobsStatus(node, runner));
    }
  }

  @Override
  public List<JobStatus> jobs() {
    var election = runner.election();
    var views = new TreeMap<String, JobView>();
    election.jobs().forEach(view -> views.put(view.job().name(), view));
    var running = runner.running();
    // A name of runOnce has no record before its first run has ended.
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
    Optional<Instant> next = Optional.empty();
    if (times != null && (!elsewhere || times.schedule.isCron())) {
      next = runningSince != null ? times.nextCallAfterRun(now) : times.nextCall();
    }
    var waitingSince = runningSince != null || elsewhere ? null : waitingSince(view, times, now);
    var blockers = running.stream().filter(run -> run.cause == JobRun.Cause.SCHEDULER).toList();
    return new JobStatus(
        job.name(),
        job.schedule(),
        job.instance(),
        run(view.lost() != null ? view.lost() : job.lastRun(), view.lost() != null),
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

  /** What was due during the wait at the start counts as due at the end of that wait. */
  private @Nullable Instant waitingSince(JobView view, @Nullable JobTimes times, Instant now) {
    var sinceStartWait = runner.election().sinceStartWait();
    if (sinceStartWait.isNegative() || node.status() != Memberlist.Status.RUNNING) {
      return null;
    }
    var from = now.minus(sinceStartWait);
    var job = view.job();
    var lastEnd = JobRunner.lastEnd(view);
    Optional<Instant> due = Optional.empty();
    if (times != null) {
      due = times.waitingSince(now, lastEnd);
    } else if (view.addedBy() == JobView.AddedBy.FAILED_INSTANCE && job.schedule() != null) {
      var after = lastEnd != null ? lastEnd : from;
      due = Schedule.parse(job.schedule()).next(after, after).filter(now::isAfter);
    }
    return due.map(each -> each.isBefore(from) ? from : each).orElse(null);
  }

  private Origin origin(JobView view) {
    var job = view.job();
    return switch (view.addedBy()) {
      case RUNNING_INSTANCE -> Origin.RUNNING_INSTANCE;
      case FAILED_INSTANCE -> Origin.FAILED_INSTANCE;
      case NOBODY -> job.schedule() == null ? Origin.RUN_ONCE : Origin.REMOVED;
    };
  }

  /** Among failures, a run without an exception is one that was lost. */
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
