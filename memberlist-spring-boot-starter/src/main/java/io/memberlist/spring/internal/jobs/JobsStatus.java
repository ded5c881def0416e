package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Job;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorProperties;
import io.memberlist.spring.internal.config.Durations;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/** Reports the jobs and the coordinator's settings, once the instance is in the election. */
public final class JobsStatus implements FeatureStatus {

  private static final String BEAN_NAME = "memberlistJobsStatus";

  private final Coordinator election;
  private final MemberlistCoordinatorProperties properties;

  private JobsStatus(Coordinator election, MemberlistCoordinatorProperties properties) {
    this.election = election;
    this.properties = properties;
  }

  /** Registers the status, unless another coordinator of the application has done so. */
  public static void register(
      SingletonBeanRegistry beans,
      Coordinator election,
      MemberlistCoordinatorProperties properties) {
    if (!beans.containsSingleton(BEAN_NAME)) {
      beans.registerSingleton(BEAN_NAME, new JobsStatus(election, properties));
    }
  }

  @Override
  public List<JobStatus> jobs() {
    return election.jobs().stream().map(JobsStatus::of).toList();
  }

  private static JobStatus of(Job job) {
    var run = job.lastRun();
    return new JobStatus(
        job.name(),
        job.schedule(),
        job.instance(),
        run == null
            ? null
            : new JobStatus.Run(
                run.instance(), run.started(), run.duration(), run.exceptionType()));
  }

  @Override
  public Map<String, String> settings() {
    return Map.of(
        "memberlist.coordinator.settle-time", Durations.format(properties.getSettleTime()),
        "memberlist.coordinator.min-members", Integer.toString(properties.getMinMembers()),
        "memberlist.coordinator.hand-over-timeout",
            Durations.format(properties.getHandOverTimeout()),
        "memberlist.coordinator.max-lateness", Durations.format(properties.getMaxLateness()));
  }
}
