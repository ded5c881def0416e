package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.coordinator.Period;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes when a scheduled job should start on this instance, from its scheduler's past calls. In
 * all methods, {@code last} is the latest run on any instance, and {@code notBefore} is the end of
 * any deliberate wait at startup or during a hand-over.
 */
final class JobTimes {

  /**
   * A deferred call of a periodic job, which runs once the job is assigned to this instance and
   * due.
   */
  private record Kept(Instant since, Period period) {}

  final Schedule schedule;

  private Instant scheduledAt;
  private @Nullable Instant calledAt;
  private Instant freeAt = Instant.MIN;
  private int openCalls;
  private @Nullable Kept kept;

  /** The period, while it counts from a run that the job's timer has not started; else null. */
  private @Nullable Period offTimer;

  /**
   * The first due time whose run the election refused although no other instance was assigned the
   * job; null if there is none.
   */
  private @Nullable Instant unserved;

  JobTimes(Schedule schedule, Instant now) {
    this.schedule = schedule;
    scheduledAt = now;
  }

  /** Records that the scheduler has started, which may be long after the job's bean was created. */
  synchronized void scheduled(Instant now) {
    scheduledAt = now;
  }

  /** Records a call by the scheduler. */
  synchronized void called(Instant now) {
    calledAt = now;
    freeAt = now;
    openCalls++;
  }

  /**
   * Records that the scheduler's call has returned. An asynchronous run may still be in progress.
   */
  synchronized void returned(Instant now) {
    freeAt = latest(freeAt, now);
    openCalls--;
  }

  /**
   * Records that the election refused the run for a due time. {@code elsewhere} means that another
   * instance is assigned the job.
   */
  synchronized void refused(Instant due, boolean elsewhere, Job.@Nullable Run last) {
    if (elsewhere) {
      unserved = null;
    } else if (unserved(last).isEmpty()) {
      unserved = due;
    }
  }

  /**
   * Records that the scheduler has called a periodic job, and that the call waits until the job is
   * due and assigned to this instance.
   */
  synchronized void kept(Instant now, Period period) {
    kept = kept != null ? kept : new Kept(now, period);
    offTimer = period;
  }

  /** Records that a call of the scheduler may run at once. */
  synchronized void granted() {
    offTimer = null;
  }

  /** Records the start of a run that the scheduler triggered. */
  synchronized void began() {
    kept = null;
  }

  /** Records the end of a run that the scheduler triggered. */
  synchronized void ended() {
    unserved = null;
  }

  /**
   * Returns when the scheduler's next call is due, which may be in the past if the scheduler is
   * busy.
   */
  synchronized Optional<Instant> nextCall(Instant now) {
    var called = calledAt;
    return called == null
        ? schedule.first(scheduledAt)
        : schedule.next(called, openCalls > 0 ? latest(freeAt, now) : freeAt);
  }

  /** Returns the job's next start time, assuming that no other instance is assigned the job. */
  synchronized Optional<Instant> nextRun(Instant now, Job.@Nullable Run last, Instant notBefore) {
    var owed = owed(last).map(due -> latest(due, notBefore)).filter(now::isBefore);
    return earliest(owed, nextByTimer(now, last).map(due -> latest(due, notBefore)));
  }

  /**
   * Returns when an overdue job should have started, assuming that no other instance is assigned
   * it.
   */
  synchronized Optional<Instant> waitingSince(
      Instant now, Job.@Nullable Run last, Instant notBefore) {
    return earliest(owed(last), nextByTimer(now, last))
        .map(due -> latest(due, notBefore))
        .filter(now::isAfter);
  }

  /** Returns when the scheduler's next call can run. One that is early waits for its period. */
  private Optional<Instant> nextByTimer(Instant now, Job.@Nullable Run last) {
    var period = offTimer;
    return period == null || last == null || !schedule.hasOnePart()
        ? nextCall(now)
        : nextCall(now).map(call -> latest(call, after(period, last.started(), end(last))));
  }

  private Optional<Instant> owed(Job.@Nullable Run last) {
    var periodic =
        Optional.ofNullable(kept)
            .map(call ->
                last == null
                    ? call.since
                    : latest(call.since, after(call.period, last.started(), end(last))));
    return earliest(unserved(last), periodic);
  }

  /**
   * Returns when the run that the election refused should start: at its due time, but not before
   * the due time that follows the run {@code last}. Returns empty if no run was refused, or a run
   * has ended since.
   */
  private Optional<Instant> unserved(Job.@Nullable Run last) {
    var due = unserved;
    if (due == null || last == null) {
      return Optional.ofNullable(due);
    }
    return end(last).isBefore(due)
        ? schedule.next(last.started(), end(last)).map(next -> latest(next, due))
        : Optional.empty();
  }

  /**
   * Returns when the next run is due, or {@code NEVER} for a period so long that it could overflow.
   */
  static Instant after(Period period, Instant start, Instant end) {
    boolean endless = period.length().toSeconds() >= JobStatus.NEVER.getEpochSecond();
    return endless ? JobStatus.NEVER : period.after(start, end);
  }

  static Instant end(Job.Run run) {
    return run.started().plus(run.duration());
  }

  private static Optional<Instant> earliest(Optional<Instant> one, Optional<Instant> other) {
    return Stream.concat(one.stream(), other.stream()).min(Comparator.naturalOrder());
  }

  static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
