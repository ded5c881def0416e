package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.time.Instant;

/**
 * The time between two runs of a job that each instance repeats on its own timer.
 *
 * @param isRate whether it counts from the start of a run, and not from its end
 * @param timer tells the timers of a job with several schedules apart
 */
public record Period(Duration length, boolean isRate, int timer) {

  /** The period of work that is not repeated. */
  public static final Period NONE = new Period(Duration.ZERO, false);

  /** Creates the period of a job's only timer. */
  public Period(Duration length, boolean isRate) {
    this(length, isRate, 0);
  }

  /** Returns when the run after the given one is due. */
  public Instant after(Instant start, Instant end) {
    return (isRate ? start : end).plus(length);
  }

  long nanos() {
    return Math.max(0, CoordinatorSettings.nanos(length));
  }
}
