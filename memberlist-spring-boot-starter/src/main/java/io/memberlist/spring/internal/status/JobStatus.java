package io.memberlist.spring.internal.status;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job as one instance knows it.
 *
 * @param schedule such as {@code cron 0 0 2 * * *}; null if this instance does not know it
 * @param instance the member that would run it now; null if there is none
 * @param lastRun null if no run is known
 * @param lastFailure the latest run that failed or was lost, even if one has succeeded since
 * @param runningSince when the run began that is in progress on this instance; null if none is
 * @param nextRun null if there is none, or this instance cannot tell
 * @param waitingSince when the earliest run was due that this instance should have started and has
 *     not; null if there is none, or if the job's own run or a wait at a start or a hand-over is
 *     the reason
 * @param blockedBy the guarded job that holds this instance's scheduler while this one is waiting
 */
public record JobStatus(
    String name,
    @Nullable String schedule,
    @Nullable String instance,
    @Nullable Run lastRun,
    @Nullable Run lastFailure,
    Origin origin,
    @Nullable Instant runningSince,
    @Nullable Instant nextRun,
    @Nullable Instant waitingSince,
    @Nullable String blockedBy) {

  /** The year 10000. A job that is due then or later has a delay that is meant never to end. */
  public static final Instant NEVER = Instant.ofEpochSecond(253_402_300_800L);

  /** Leaves out a next run that never comes, whose time may be too large for a report. */
  public JobStatus {
    nextRun = nextRun != null && nextRun.isBefore(NEVER) ? nextRun : null;
  }

  /** Describes a job of which only the last run is known, as earlier releases report it. */
  public JobStatus(
      String name, @Nullable String schedule, @Nullable String instance, @Nullable Run lastRun) {
    this(
        name,
        schedule,
        instance,
        lastRun,
        null,
        schedule == null ? Origin.RUN_ONCE : Origin.RUNNING_INSTANCE,
        null,
        null,
        null,
        null);
  }

  /** Who has the job. */
  public enum Origin {
    /** An instance that is running schedules it. */
    RUNNING_INSTANCE,
    /** No running instance schedules it, but one that has failed did. */
    FAILED_INSTANCE,
    /** It once had a schedule, but no instance has it any more. */
    REMOVED,
    /** It is a name that was given to {@code runOnce}. */
    RUN_ONCE
  }

  /**
   * A run that has ended.
   *
   * @param exceptionType the name of the class; null if the run succeeded or was lost
   * @param lost whether its instance failed during the run, so that the outcome is unknown
   */
  public record Run(
      String instance,
      Instant started,
      Duration duration,
      @Nullable String exceptionType,
      boolean lost) {

    /** Describes a run whose outcome is known. */
    public Run(
        String instance, Instant started, Duration duration, @Nullable String exceptionType) {
      this(instance, started, duration, exceptionType, false);
    }
  }
}
