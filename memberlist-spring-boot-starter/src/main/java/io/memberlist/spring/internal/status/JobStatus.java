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
 */
public record JobStatus(
    String name, @Nullable String schedule, @Nullable String instance, @Nullable Run lastRun) {

  /**
   * A run that has ended.
   *
   * @param exceptionType the name of the class; null if the run succeeded
   */
  public record Run(
      String instance, Instant started, Duration duration, @Nullable String exceptionType) {}
}
