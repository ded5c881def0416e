package io.memberlist.research.experiment;

/**
 * A measured value with its uncertainty.
 *
 * @param value the best estimate
 * @param interval the confidence interval, normally at 95 %
 */
public record Estimate(double value, Interval interval) {

  /** Returns an estimate without uncertainty. */
  public static Estimate exact(double value) {
    return new Estimate(value, new Interval(value, value));
  }

  /** Returns the mean with its 95 % confidence interval. */
  public static Estimate mean(SampleStatistics of) {
    return new Estimate(of.mean(), of.meanInterval());
  }

  /**
   * Returns the mean ± three standard errors. Use it when the true mean is near the pass limit,
   * where the narrower 95 % interval would too often fail the check by chance.
   */
  public static Estimate cautiousMean(SampleStatistics of) {
    double margin = 3 * of.standardError();
    return new Estimate(of.mean(), new Interval(of.mean() - margin, of.mean() + margin));
  }

  /** Returns the median with its 95 % confidence interval. */
  public static Estimate median(SampleStatistics of) {
    return new Estimate(of.median(), of.medianInterval());
  }

  /** Divides this estimate by another. */
  public Estimate over(Estimate other) {
    return new Estimate(value / other.value, interval.over(other.interval));
  }
}
