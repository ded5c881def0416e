package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Job;
import org.jspecify.annotations.Nullable;

/**
 * A job, together with details that this instance has observed itself. These details are not sent
 * to instances that join later.
 *
 * @param lost the latest run, if its instance went away before it reported the end
 * @param lastFailure the latest run that threw or was lost; a lost run has no exception type
 */
public record JobView(
    Job job, AddedBy addedBy, Job.@Nullable Run lost, Job.@Nullable Run lastFailure) {

  /** Whether a job was registered by a running instance, only by a failed one, or by none. */
  public enum AddedBy {
    RUNNING_INSTANCE,
    FAILED_INSTANCE,
    NOBODY
  }
}
