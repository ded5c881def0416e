package io.memberlist.cluster;

/** Says why a job was not run on demand, or why the outcome of that run is unknown. */
public final class RunNowException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** What went wrong. Only after {@link #INSTANCE_GONE} may the job have run. */
  public enum Reason {
    /** No instance has ever been seen to schedule a job of that name. */
    UNKNOWN_JOB,
    /** No instance has the job at the moment, as at the start or after a crash. */
    NO_INSTANCE,
    /** A run of the job is in progress. */
    ALREADY_RUNNING,
    /** The job's instance takes no orders from others, because anybody could send them. */
    NOT_TRUSTED,
    /** The job's instance runs a version that cannot start a job on demand. */
    TOO_OLD,
    /** The job's instance or this one went away before the outcome was known. */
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
