package io.memberlist.spring.internal.overview;

import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which jobs each instance last reported as its own. Only instances in the election keep
 * a record of jobs, so a job would otherwise vanish from the overview with the last of them.
 * Thread-safe.
 */
final class HeldJobs {

  /** A run that was due longer than this before a failure has probably happened since. */
  private static final Duration BEFORE_FAILURE = Duration.ofMinutes(1);

  private final Map<String, List<JobStatus>> byInstance = new TreeMap<>();

  /**
   * Takes the replies of all instances, and returns the jobs of those that are silent or failed.
   */
  synchronized List<JobStatus> update(Map<String, Reply> replies, List<Failure> failures) {
    var failed = new HashMap<String, Instant>();
    failures.stream()
        .filter(failure -> failure.replacedBy() == null)
        .forEach(failure -> failed.put(failure.name(), failure.time()));
    byInstance.keySet().removeIf(name -> !replies.containsKey(name) && !failed.containsKey(name));
    var unreported = new ArrayList<JobStatus>();
    failed.forEach((name, since) -> jobsOf(name).forEach(job -> unreported.add(left(job, since))));
    replies.forEach((name, reply) -> {
      if (reply.report() == null) {
        jobsOf(name).forEach(unreported::add);
      } else {
        byInstance.put(name, held(name, reply.report()));
      }
    });
    return unreported;
  }

  private List<JobStatus> jobsOf(String instance) {
    return byInstance.getOrDefault(instance, List.of());
  }

  /** Leaves the runs out, because they may be long outdated when the job is needed. */
  private static List<JobStatus> held(String instance, InstanceReport report) {
    return report.jobs().stream()
        .filter(job -> instance.equals(job.instance()) && job.origin() == Origin.RUNNING_INSTANCE)
        .map(job -> status(job, instance, job.origin(), job.nextRun(), null))
        .toList();
  }

  /** Describes a job that a failed instance has left behind. It waits once its next run is due. */
  private static JobStatus left(JobStatus job, Instant failed) {
    var due = job.nextRun();
    boolean waits =
        due != null && due.isAfter(failed.minus(BEFORE_FAILURE)) && due.isBefore(Instant.now());
    return status(job, null, Origin.FAILED_INSTANCE, null, waits ? due : null);
  }

  private static JobStatus status(
      JobStatus job,
      @Nullable String instance,
      Origin origin,
      @Nullable Instant nextRun,
      @Nullable Instant waitingSince) {
    return new JobStatus(
        job.name(),
        job.schedule(),
        instance,
        null,
        null,
        origin,
        null,
        nextRun,
        waitingSince,
        null);
  }
}
