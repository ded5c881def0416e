package io.memberlist.research.experiment;

/** A confidence interval, including both ends. */
public record Interval(double low, double high) {

  /** Returns the range of the quotient of two positive values that lie in these intervals. */
  public Interval over(Interval other) {
    return new Interval(low / other.high, high / other.low);
  }
}
