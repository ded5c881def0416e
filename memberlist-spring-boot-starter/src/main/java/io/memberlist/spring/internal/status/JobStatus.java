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
 * @param runningSince the start of the run in progress on this instance, or null
 * @param nextRun null if there is none, or this instance cannot tell
 * @param waitingSince the due time of the earliest run that is overdue on this instance; null if
 *     there is none, or if the job is running or waiting for startup or a hand-over
 * @param blockedBy the {@code @RunOnCoordinator} job that occupies this instance's scheduler while
 *     this job is waiting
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

  /** The year 10000. Due times from then on mean "never". */
  public static final Instant NEVER = Instant.ofEpochSecond(253_402_300_800L);

  /** Drops a next run at or after {@link #NEVER}, whose time may be too large to encode. */
  public JobStatus {
    nextRun = nextRun != null && nextRun.isBefore(NEVER) ? nextRun : null;
  }

  /** Describes a job without its details. */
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

  /** Says which kind of instance, if any, schedules the job. */
  public enum Origin {
    /** A running instance schedules the job. */
    RUNNING_INSTANCE,
    /** Only an instance that has since failed scheduled the job. */
    FAILED_INSTANCE,
    /** The job once had a schedule, but no instance schedules it any more. */
    REMOVED,
    /** The job has no schedule; its name was passed to {@code runOnce}. */
    RUN_ONCE
  }

  /**
   * A run that has ended.
   *
   * @param exceptionType the exception's class name; null if the run succeeded or was lost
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
