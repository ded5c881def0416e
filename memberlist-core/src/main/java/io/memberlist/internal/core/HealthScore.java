package io.memberlist.internal.core;

import io.memberlist.metrics.Metric;

/** Lifeguard's local health score. Zero is healthy, and each point adds one probe interval. */
final class HealthScore {

  private final int maxScore;
  private final Output output;
  private int score;
  private long version;

  /** A {@code maxMultiplier} of 1 keeps the score at zero. */
  HealthScore(int maxMultiplier, Output output) {
    this.maxScore = maxMultiplier - 1;
    this.output = output;
  }

  void apply(int delta) {
    int changed = Math.max(0, Math.min(maxScore, score + delta));
    if (changed != score) {
      score = changed;
      version++;
      output.gauge(Metric.HEALTH_SCORE, changed);
    }
  }

  int value() {
    return score;
  }

  /** Multiplies a duration by the score plus one. */
  long scale(long nanos) {
    return nanos * (score + 1);
  }

  /** Returns a number that grows with every change of the score. */
  long version() {
    return version;
  }
}
