package io.memberlist.cluster.internal.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The duties that this instance can be elected for: the coordinator role, and each job that the
 * application has added. Thread-safe.
 */
final class Duties {

  private final Shared shared;
  private final Runnable askAll;
  private final Duty role;
  private final Map<String, Duty> jobs = new ConcurrentSkipListMap<>();
  private volatile List<Duty> all;

  Duties(Shared shared, Runnable askAll) {
    this.shared = shared;
    this.askAll = askAll;
    role = new Duty(shared, DutyId.COORDINATOR, askAll);
    all = List.of(role);
  }

  synchronized void add(String job, String schedule) {
    var duty = jobs.get(job);
    if (duty == null && !hasRoom()) {
      throw new IllegalStateException(
          "%s jobs have been added, so %s cannot be; run it on the coordinator without adding it"
              .formatted(RunHistory.MOST_JOBS, job));
    }
    duty = duty != null ? duty : new Duty(shared, new DutyId.OfJob(job), askAll);
    duty.line.schedule(schedule);
    duty.removed(false);
    if (jobs.put(job, duty) == null) {
      var longer = new ArrayList<>(all);
      longer.add(duty);
      all = List.copyOf(longer);
    }
  }

  boolean hasRoom() {
    return jobs.size() < RunHistory.MOST_JOBS;
  }

  /**
   * Marks a job as removed. Its election state ({@link Duty}) is kept, because the job may still
   * have to be handed over to another instance.
   */
  void remove(String job) {
    var duty = jobs.get(job);
    if (duty != null) {
      duty.removed(true);
    }
  }

  Duty role() {
    return role;
  }

  /**
   * Returns the election state ({@link Duty}) that decides where a job runs: the job's own, or that
   * of the coordinator role if the job was never registered here.
   */
  Duty of(String job) {
    return jobs.getOrDefault(job, role);
  }

  @Nullable Duty added(String job) {
    return jobs.get(job);
  }

  /** Returns all duties: the coordinator role first, and then the jobs. */
  List<Duty> all() {
    return all;
  }
}
