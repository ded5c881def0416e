package io.memberlist.internal.timing;

import java.util.random.RandomGenerator;

/** The formulas that scale timeouts and intervals with the cluster size. Times are nanoseconds. */
public final class Formulas {

  /** Above this size, push/pulls become less frequent. */
  private static final int PUSH_PULL_SCALE_THRESHOLD = 32;

  private Formulas() {}

  /**
   * Returns the minimum suspicion timeout, {@code mult * max(1, log10(nodes)) * interval}. The
   * logarithm is truncated to thousandths, as in Go's memberlist.
   *
   * @param nodes the estimated cluster size
   */
  public static long suspicionTimeout(int mult, int nodes, long intervalNanos) {
    double scale = Math.max(1.0, Math.log10(Math.max(1.0, nodes)));
    return mult * (long) (scale * 1000) * intervalNanos / 1000;
  }

  /**
   * Returns Lifeguard's suspicion timeout, which shrinks logarithmically from the maximum to the
   * minimum as other members confirm the suspicion. The result is truncated to milliseconds.
   *
   * @param confirmations the confirmations received so far
   * @param expected the confirmations needed to reach the minimum; below 1 it applies at once
   */
  public static long confirmedSuspicionTimeout(
      int confirmations, int expected, long minNanos, long maxNanos) {
    if (expected < 1) {
      return minNanos;
    }
    if (confirmations == 0) {
      return maxNanos;
    }
    double fraction = Math.log(confirmations + 1.0) / Math.log(expected + 1.0);
    double seconds = maxNanos / 1e9 - fraction * (maxNanos - minNanos) / 1e9;
    long millis = (long) Math.floor(1000 * seconds);
    return Math.max(millis * 1_000_000, minNanos);
  }

  /**
   * Returns a random start delay within one interval, so that nodes do not run a periodic task in
   * lockstep. The delay is 0 if there is no interval.
   */
  public static long randomOffset(RandomGenerator random, long intervalNanos) {
    return intervalNanos <= 0 ? 0 : random.nextLong(intervalNanos);
  }

  /**
   * Returns the first time after {@code now} that is a whole number of intervals after the origin.
   */
  public static long nextTick(long origin, long intervalNanos, long now) {
    long elapsed = now - origin;
    return elapsed < 0 ? origin : origin + (elapsed / intervalNanos + 1) * intervalNanos;
  }

  /**
   * Returns the push/pull interval, which grows by its base value for each doubling above 32 nodes.
   */
  public static long pushPullInterval(long intervalNanos, int nodes) {
    if (nodes <= PUSH_PULL_SCALE_THRESHOLD) {
      return intervalNanos;
    }
    int log2 = Integer.SIZE - Integer.numberOfLeadingZeros(nodes - 1);
    return (log2 - 4L) * intervalNanos;
  }
}
