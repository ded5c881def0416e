package io.memberlist.research.experiment;

import io.memberlist.simulator.time.SimRandom;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;

/**
 * Summary statistics of a set of values. Confidence intervals come from bootstrap resampling with a
 * fixed seed.
 */
public final class SampleStatistics {

  private static final int RESAMPLES = 1000;
  private static final long SEED = 95;

  private final double[] sorted;

  /** Creates the statistics of the given values, ignoring NaN. */
  public SampleStatistics(double... values) {
    sorted = Arrays.stream(values).filter(value -> !Double.isNaN(value)).sorted().toArray();
  }

  public int size() {
    return sorted.length;
  }

  /** Returns the arithmetic mean, or NaN if there are no values. */
  public double mean() {
    return mean(sorted);
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(Double.NaN);
  }

  /** Returns the standard error of the mean, or 0 for fewer than two values. */
  public double standardError() {
    double mean = mean();
    double squares = Arrays.stream(sorted).map(value -> (value - mean) * (value - mean)).sum();
    return size() < 2 ? 0 : Math.sqrt(squares / (size() - 1) / size());
  }

  public double sum() {
    return Arrays.stream(sorted).sum();
  }

  public double max() {
    return percentile(100);
  }

  public double min() {
    return sorted.length == 0 ? Double.NaN : sorted[0];
  }

  public double median() {
    return percentile(50);
  }

  /** Returns the p-th percentile by the nearest-rank method, or NaN if there are no values. */
  public double percentile(double p) {
    return percentile(sorted, p);
  }

  private static double percentile(double[] ordered, double p) {
    if (ordered.length == 0) {
      return Double.NaN;
    }
    int rank = (int) Math.ceil(p / 100 * ordered.length);
    return ordered[Math.max(0, Math.min(ordered.length, rank) - 1)];
  }

  /** Returns the 95 % confidence interval of the mean. */
  public Interval meanInterval() {
    return interval(SampleStatistics::mean);
  }

  /** Returns the 95 % confidence interval of the median. */
  public Interval medianInterval() {
    return interval(values -> {
      Arrays.sort(values);
      return percentile(values, 50);
    });
  }

  private Interval interval(ToDoubleFunction<double[]> statistic) {
    if (sorted.length < 2) {
      double only = sorted.length == 0 ? Double.NaN : sorted[0];
      return new Interval(only, only);
    }
    var random = new SimRandom(SEED, sorted.length);
    var results = new double[RESAMPLES];
    var resample = new double[sorted.length];
    for (int i = 0; i < RESAMPLES; i++) {
      for (int k = 0; k < resample.length; k++) {
        resample[k] = sorted[random.nextInt(sorted.length)];
      }
      results[i] = statistic.applyAsDouble(resample);
    }
    Arrays.sort(results);
    return new Interval(percentile(results, 2.5), percentile(results, 97.5));
  }
}
