package io.memberlist.metrics;

/**
 * Receives individual measurements, which {@link Statistics} does not keep. Called on the library's
 * threads, so it must be quick and not block.
 */
public interface MetricsListener {

  /** Records a duration. */
  default void timer(Metric metric, long nanos) {}

  /** Records a sampled value. */
  default void sample(Metric metric, long value) {}
}
