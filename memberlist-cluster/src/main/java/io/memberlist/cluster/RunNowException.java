package io.memberlist.cluster;

/** Says why a job was not run on demand, or why the outcome of that run is unknown. */
public final class RunNowException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** What went wrong. Only after {@link #INSTANCE_GONE} may the job have run. */
  public enum Reason {
    /**
     * No instance has ever been seen to schedule a job of that name. In Spring, no
     * {@code @Scheduled @RunOnCoordinator} method has that name, or its schedule is switched off
     * with the cron {@code -}.
     */
    UNKNOWN_JOB,
    /** No instance has the job at the moment, as in the first seconds after a crash. */
    NO_INSTANCE,
    /** A run of the job is in progress. */
    ALREADY_RUNNING,
    /**
     * The job's instance or this one went away before the outcome was known. That includes 30 s
     * without a sign of life from the job's instance, so the job may still be running there.
     */
    INSTANCE_GONE
  }

  private final Reason reason;

  /** Creates an exception whose message names the job and the instance. */
  public RunNowException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns what went wrong. */
  public Reason reason() {
    return reason;
  }
}
