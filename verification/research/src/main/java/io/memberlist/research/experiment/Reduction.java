package io.memberlist.research.experiment;

import java.util.ArrayList;
import java.util.List;

/**
 * Narrows an experiment's grid of parameter combinations.
 *
 * @param minNodes the smallest cluster size to keep
 * @param maxNodes the largest cluster size to keep
 * @param maxRepetitions the most runs per combination
 * @param only keeps the combinations whose packet loss or experiment-specific parameters contain
 *     this text, such as {@code loss 0.3}; empty keeps all
 * @param thin keeps every n-th scenario; 1 keeps all. Combinations that differ only in Lifeguard
 *     features or alpha are one scenario.
 */
public record Reduction(int minNodes, int maxNodes, int maxRepetitions, String only, int thin) {

  /** Leaves the grid as it is. */
  public static final Reduction NONE =
      new Reduction(0, Integer.MAX_VALUE, Integer.MAX_VALUE, "", 1);

  List<Point> of(List<Point> grid) {
    var situations = new ArrayList<Point>();
    return grid.stream()
        .filter(point -> point.n() >= minNodes && point.n() <= maxNodes && about(point))
        .filter(point -> number(point, situations) % thin == 0)
        .map(point -> point.times(Math.min(point.repetitions(), maxRepetitions)))
        .distinct()
        .toList();
  }

  private boolean about(Point point) {
    return ("loss " + point.loss()).contains(only)
        || point.param1().contains(only)
        || point.param2().contains(only)
        || point.param3().contains(only);
  }

  /**
   * Returns the index of the point's scenario, adding it if new. Points that differ only in
   * Lifeguard features, alpha or repetitions share an index.
   */
  private static int number(Point point, List<Point> situations) {
    var situation = point.with(Lifeguard.ALL).withAlpha(0).times(1);
    int known = situations.indexOf(situation);
    if (known < 0) {
      situations.add(situation);
      return situations.size() - 1;
    }
    return known;
  }
}
