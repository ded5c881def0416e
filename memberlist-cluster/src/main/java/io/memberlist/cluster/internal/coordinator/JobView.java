package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Job;
import org.jspecify.annotations.Nullable;

/**
 * A job with what this instance alone has seen of it. None of that is passed on to newcomers.
 *
 * @param lost the latest run, if its instance went away before it reported the end
 * @param lastFailure the latest run that threw, or that was lost and then has no exception
 */
public record JobView(
    Job job, AddedBy addedBy, Job.@Nullable Run lost, Job.@Nullable Run lastFailure) {

  /** Who has added a job. */
  public enum AddedBy {
    RUNNING_INSTANCE,
    FAILED_INSTANCE,
    NOBODY
  }
}
