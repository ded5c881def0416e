package io.memberlist.research.experiment;

/**
 * A measured value as gates take it.
 *
 * @param value best estimate
 * @param interval where it is with at least 95 % confidence
 */
public record Estimate(double value, Interval interval) {

  /** A value that is exact. */
  public static Estimate exact(double value) {
    return new Estimate(value, new Interval(value, value));
  }

  /** The mean. */
  public static Estimate mean(SampleStatistics of) {
    return new Estimate(of.mean(), of.meanInterval());
  }

  /**
   * The mean within three standard errors, for a value that lies at its limit: there the usual
   * interval would fail one seed in twenty-five.
   */
  public static Estimate cautiousMean(SampleStatistics of) {
    double margin = 3 * of.standardError();
    return new Estimate(of.mean(), new Interval(of.mean() - margin, of.mean() + margin));
  }

  /** The median. */
  public static Estimate median(SampleStatistics of) {
    return new Estimate(of.median(), of.medianInterval());
  }

  /** The quotient of two. */
  public Estimate over(Estimate other) {
    return new Estimate(value / other.value, interval.over(other.interval));
  }
}
