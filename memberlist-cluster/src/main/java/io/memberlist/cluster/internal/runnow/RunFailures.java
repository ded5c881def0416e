package io.memberlist.cluster.internal.runnow;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.RunNowException.Reason;

/** Creates the exceptions, with their messages, for an on-demand run that fails. */
public final class RunFailures {

  private RunFailures() {}

  /**
   * Returns the exception that explains why an on-demand run of {@code job} has failed.
   *
   * @param instance the instance that was to run the job, or empty if there is none
   */
  public static RunNowException of(Reason reason, String job, String instance) {
    var text =
        switch (reason) {
          case UNKNOWN_JOB ->
              "No instance has a scheduled job '%s'. Its name is 'bean.method', or the one given in"
                  + " @RunOnCoordinator";
          case NO_INSTANCE ->
              "No instance can run the job '%s' at the moment. Try again once one has taken it";
          case ALREADY_RUNNING -> "The job '%s' is already running on %s";
          case INSTANCE_GONE ->
              "The outcome of the job '%s' is unknown, because %s has gone away. The job may have"
                  + " run wholly, partly or not at all";
        };
    return new RunNowException(reason, text.formatted(escape(job), escape(instance)));
  }

  /**
   * Returns the exception for a request to run a job that no instance schedules, and that the local
   * configuration disables with the cron expression "-".
   */
  public static RunNowException switchedOff(String job) {
    var text =
        "No instance has the job '%s', because its schedule is switched off with the cron '-'. To"
            + " run it only on demand, give it a cron that never matches, such as '0 0 0 30 2 *'";
    return new RunNowException(Reason.UNKNOWN_JOB, text.formatted(escape(job)));
  }
}
