package io.memberlist.cluster.internal.coordinator;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells whether a run of a job is open that the job's scheduler knows nothing of, so that no other
 * run may start. That is an on-demand run on this instance, or one of the {@link UnfinishedRuns}.
 * Thread-safe.
 */
final class OpenRuns {

  private final UnfinishedRuns unfinished;
  private final Set<String> onDemand = ConcurrentHashMap.newKeySet();

  OpenRuns(UnfinishedRuns unfinished) {
    this.unfinished = unfinished;
  }

  void beganOnDemand(String job) {
    onDemand.add(job);
  }

  void endedOnDemand(String job) {
    onDemand.remove(job);
  }

  boolean isOpen(String job) {
    return onDemand.contains(job) || unfinished.holdsBack(job);
  }
}
