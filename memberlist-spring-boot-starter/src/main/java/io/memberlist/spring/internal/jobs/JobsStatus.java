package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Job;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.util.List;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/** Reports the jobs, once the instance is in the election. */
public final class JobsStatus implements FeatureStatus {

  private static final String BEAN_NAME = "memberlistJobsStatus";

  private final Coordinator election;

  private JobsStatus(Coordinator election) {
    this.election = election;
  }

  /** Registers the status, unless another coordinator of the application has done so. */
  public static void register(SingletonBeanRegistry beans, Coordinator election) {
    if (!beans.containsSingleton(BEAN_NAME)) {
      beans.registerSingleton(BEAN_NAME, new JobsStatus(election));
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
}
