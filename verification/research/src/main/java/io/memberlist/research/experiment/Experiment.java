package io.memberlist.research.experiment;

import io.memberlist.simulator.Variant;
import java.util.List;

/**
 * A simulation experiment that answers one question about clusters. Implementations must be
 * stateless, because runs execute in parallel.
 */
public interface Experiment {

  /** Returns the identifier, such as {@code E1}. */
  String id();

  String question();

  /** Returns the names of the experiment-specific parameters of a {@link Point}, at most three. */
  default List<String> parameters() {
    return List.of();
  }

  /** Returns the parameter combinations to run. */
  List<Point> grid(Profile profile, Variant variant);

  /** Runs one simulation and returns its measurements. */
  Sample run(Point point, Variant variant, long seed);

  /** Checks the results against the experiment's limits and records the verdicts. */
  void judge(Results results, Verdicts verdicts);

  /**
   * Returns the measures that the protocol improvements must not increase, given the same
   * parameters and seeds.
   */
  default List<Measure> noMoreThanCompat() {
    return List.of();
  }

  /**
   * Returns the expected value for the report, or an empty string if there is none. It is usually a
   * mean or "mean / median / p99", followed by its source.
   */
  default String expected(Point point, Variant variant, Measure measure) {
    return "";
  }

  /** Returns the charts to draw from the results. */
  default List<Plot> plots(Results results) {
    return List.of();
  }
}
