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
 * Tells when one of this instance's scheduled jobs should start, by what its scheduler has done.
 * The parameter {@code last} is the latest run on any instance, and {@code notBefore} the end of
 * the waits that the job observes on purpose.
 */
final class JobTimes {

  /** A call of a periodic job that the election makes once the job is here and due. */
  private record Kept(Instant since, Period period) {}

  final Schedule schedule;

  private Instant scheduledAt;
  private @Nullable Instant calledAt;
  private Instant freeAt = Instant.MIN;
  private int openCalls;
  private @Nullable Kept kept;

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
    openCalls++;
  }

  /** Notes the end of such a call, which is that of its run unless the run is asynchronous. */
  synchronized void returned(Instant now) {
    freeAt = latest(freeAt, now);
    openCalls--;
  }

  /** Notes that a call for a due time got no turn. */
  synchronized void refused(Instant due, boolean elsewhere, Job.@Nullable Run last) {
    if (elsewhere) {
      unserved = null;
    } else if (unserved(last).isEmpty()) {
      unserved = due;
    }
  }

  /** Notes that the election keeps a call of a periodic job. */
  synchronized void kept(Instant now, Period period) {
    kept = kept != null ? kept : new Kept(now, period);
  }

  /** Notes the end of a run that the scheduler had called for. */
  synchronized void ended() {
    unserved = null;
    kept = null;
  }

  /** Returns when the scheduler is to call next, which lies in the past if it is busy. */
  synchronized Optional<Instant> nextCall(Instant now) {
    var called = calledAt;
    return called == null
        ? schedule.first(scheduledAt)
        : schedule.next(called, openCalls > 0 ? latest(freeAt, now) : freeAt);
  }

  /** Returns when the job is to start next, if no other instance has it. */
  synchronized Optional<Instant> nextRun(Instant now, Job.@Nullable Run last, Instant notBefore) {
    var owed = owed(last).map(due -> latest(due, notBefore)).filter(now::isBefore);
    return earliest(owed, nextCall(now).map(due -> latest(due, notBefore)));
  }

  /** Returns since when the job should have started, if no other instance has it. */
  synchronized Optional<Instant> waitingSince(
      Instant now, Job.@Nullable Run last, Instant notBefore) {
    return earliest(owed(last), nextCall(now))
        .map(due -> latest(due, notBefore))
        .filter(now::isAfter);
  }

  private Optional<Instant> owed(Job.@Nullable Run last) {
    var periodic =
        Optional.ofNullable(kept)
            .map(
                call ->
                    last == null
                        ? call.since
                        : latest(call.since, after(call.period, last.started(), end(last))));
    return earliest(unserved(last), periodic);
  }

  /** A run that has ended since has served it. After one that ended before, the next is owed. */
  private Optional<Instant> unserved(Job.@Nullable Run last) {
    var due = unserved;
    if (due == null || last == null) {
      return Optional.ofNullable(due);
    }
    return end(last).isBefore(due)
        ? schedule.next(last.started(), end(last)).map(next -> latest(next, due))
        : Optional.empty();
  }

  /** Returns when the next run is due. A period such as {@code Long.MAX_VALUE} would overflow. */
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
