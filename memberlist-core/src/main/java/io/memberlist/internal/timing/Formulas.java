package io.memberlist.internal.timing;

import java.util.random.RandomGenerator;

/** How times and repetitions grow with the cluster; durations in nanoseconds. */
public final class Formulas {

  /** Above this size, push/pulls become less frequent. */
  private static final int PUSH_PULL_SCALE_THRESHOLD = 32;

  private Formulas() {}

  /**
   * Minimum suspicion time: {@code mult * max(1, log10(nodes)) * interval}, the logarithm cut to
   * thousandths.
   *
   * @param nodes estimated cluster size
   */
  public static long suspicionTimeout(int mult, int nodes, long intervalNanos) {
    double scale = Math.max(1.0, Math.log10(Math.max(1.0, nodes)));
    return mult * (long) (scale * 1000) * intervalNanos / 1000;
  }

  /**
   * When a suspicion ends, counted from its start: shrinks from {@code max} to {@code min} with
   * every confirmation, in whole milliseconds.
   *
   * @param confirmations 0 up
   * @param expected confirmations for the minimum; below 1 the minimum applies at once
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
   * Where in its first interval a periodic task starts, so that nodes are not in step: at random, 0
   * if there is no interval.
   */
  public static long randomOffset(RandomGenerator random, long intervalNanos) {
    return intervalNanos <= 0 ? 0 : random.nextLong(intervalNanos);
  }

  /** The first instant after {@code now} that is a whole number of intervals after the origin. */
  public static long nextTick(long origin, long intervalNanos, long now) {
    long elapsed = now - origin;
    return elapsed < 0 ? origin : origin + (elapsed / intervalNanos + 1) * intervalNanos;
  }

  /** Interval between periodic push/pulls: stretched by one for each doubling beyond 32 nodes. */
  public static long pushPullInterval(long intervalNanos, int nodes) {
    if (nodes <= PUSH_PULL_SCALE_THRESHOLD) {
      return intervalNanos;
    }
    int log2 = Integer.SIZE - Integer.numberOfLeadingZeros(nodes - 1);
    return (log2 - 4L) * intervalNanos;
  }
}
