package io.memberlist.metrics;

import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The monotonic counters and the gauges of a node, retained across its restarts. Thread-safe and
 * non-blocking.
 */
public final class Statistics {

  private final AtomicLongArray values = new AtomicLongArray(Metric.values().length);

  /** Creates an instance with all values set to zero. */
  public Statistics() {}

  /** Returns the value of a counter or gauge, or 0 for timers and samples. */
  public long get(Metric metric) {
    return values.get(metric.ordinal());
  }

  /** Increments a counter by the given amount. */
  public void count(Metric metric, long delta) {
    values.addAndGet(metric.ordinal(), delta);
  }

  /** Sets a gauge. */
  public void gauge(Metric metric, long value) {
    values.setRelease(metric.ordinal(), value);
  }

  /** Returns the values that are not zero. */
  @Override
  public String toString() {
    var text = new StringJoiner(", ", "Statistics[", "]");
    for (var metric : Metric.values()) {
      long value = get(metric);
      if (value != 0) {
        text.add(metric + "=" + value);
      }
    }
    return text.toString();
  }
}
