package io.memberlist.spring.internal.jobs;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells when one of this instance's scheduled jobs should start, by what its scheduler has done.
 */
final class JobTimes {

  final Schedule schedule;

  private Instant scheduledAt;
  private @Nullable Instant calledAt;
  private @Nullable Instant freeAt;

  /** The first due time that got no turn while no other instance had the job. */
  private @Nullable Instant unserved;

  JobTimes(Schedule schedule, Instant now) {
    this.schedule = schedule;
    scheduledAt = now;
  }

  /** Notes that the scheduler begins, which may be long after the job's bean was created. */
  synchronized void scheduled(Instant now) {
    scheduledAt = now;
  }

  /** Notes a call by the scheduler. */
  synchronized void called(Instant now) {
    calledAt = now;
    freeAt = now;
  }

  /**
   * Notes that such a call got no turn.
   *
   * @param lastEnd when the latest run on any instance ended
   */
  synchronized void refused(Instant due, boolean elsewhere, @Nullable Instant lastEnd) {
    if (elsewhere) {
      unserved = null;
    } else if (owed(lastEnd).isEmpty()) {
      unserved = due;
    }
  }

  /** Notes the end of a run that the scheduler had called for. */
  synchronized void ended(Instant now) {
    freeAt = freeAt != null && freeAt.isAfter(now) ? freeAt : now;
    unserved = null;
  }

  /** Returns when the scheduler is to call next, which lies in the past if it is busy. */
  synchronized Optional<Instant> nextCall() {
    var free = freeAt;
    return free == null ? schedule.first(scheduledAt) : schedule.next(orElse(calledAt, free), free);
  }

  /** Returns the next call if the run in progress ended now. */
  synchronized Optional<Instant> nextCallAfterRun(Instant now) {
    return schedule.next(orElse(calledAt, now), now);
  }

  /**
   * Returns the earliest due time that has come and not started, if no other instance has the job.
   */
  synchronized Optional<Instant> waitingSince(Instant now, @Nullable Instant lastEnd) {
    return owed(lastEnd).or(this::nextCall).filter(due -> due.isBefore(now));
  }

  /** A periodic job that another instance ran is not due before its period has passed. */
  private Optional<Instant> owed(@Nullable Instant lastEnd) {
    var due = unserved;
    if (due == null || lastEnd == null) {
      return Optional.ofNullable(due);
    }
    return lastEnd.isBefore(due)
        ? schedule.next(lastEnd, lastEnd).map(next -> next.isAfter(due) ? next : due)
        : Optional.empty();
  }

  private static Instant orElse(@Nullable Instant instant, Instant other) {
    return instant != null ? instant : other;
  }
}
