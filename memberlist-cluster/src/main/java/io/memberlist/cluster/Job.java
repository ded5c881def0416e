package io.memberlist.cluster;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job as one instance knows it. Its runs are remembered for as long as an instance that has heard
 * of them is alive.
 *
 * @param schedule what the job was {@linkplain Coordinator#addJob added} with; null if it was not
 * @param instance the name of the member that would run it now; null if there is none
 * @param lastRun the latest run that has ended; null if none is known
 * @param lastSuccess when the latest successful run ended; null if none is known
 */
public record Job(
    String name,
    @Nullable String schedule,
    @Nullable String instance,
    @Nullable Run lastRun,
    @Nullable Instant lastSuccess) {

  /**
   * A run that has ended.
   *
   * @param instance the name of the member that ran it
   * @param started by the clock of that member
   * @param exceptionType the name of the class of what it threw; null if it succeeded
   */
  public record Run(
      String instance, Instant started, Duration duration, @Nullable String exceptionType) {}
}
