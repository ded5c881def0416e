package io.memberlist.join;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The pauses between attempts, which grow exponentially up to a limit.
 *
 * @param delay the pause after the first attempt
 * @param multiplier the factor from one pause to the next; at least 1
 * @param maxDelay the longest pause, before jitter
 * @param jitter the most by which a pause is lengthened or shortened at random
 */
public record Backoff(Duration delay, double multiplier, Duration maxDelay, Duration jitter) {

  /** One second, doubling up to 30 s, with a jitter of 500 ms. */
  public static final Backoff DEFAULT =
      new Backoff(Duration.ofSeconds(1), 2, Duration.ofSeconds(30), Duration.ofMillis(500));

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if a duration is negative, or the multiplier is below 1
   */
  public Backoff {
    requireNotNegative("delay", delay);
    requireNotNegative("maxDelay", maxDelay);
    requireNotNegative("jitter", jitter);
    if (!(multiplier >= 1)) {
      throw new IllegalArgumentException("multiplier must be at least 1, not " + multiplier);
    }
  }

  private static void requireNotNegative(String name, Duration value) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(name + " must not be negative, but is " + value);
    }
  }

  /**
   * Returns the pause after a failed attempt.
   *
   * @param attempt the number of that attempt, counted from 1
   * @param random the source of the jitter
   */
  public Duration pauseAfter(int attempt, RandomGenerator random) {
    double factor = Math.pow(multiplier, attempt - 1.0);
    double millis = Math.min((double) maxDelay.toMillis(), delay.toMillis() * factor);
    double offset = jitter.toMillis() * random.nextDouble(-1, 1);
    return Duration.ofMillis(Math.max(0, Math.round(millis + offset)));
  }
}
