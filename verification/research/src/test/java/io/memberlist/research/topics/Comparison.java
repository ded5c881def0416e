package io.memberlist.research.topics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The results of contenders that take turns, so that a drift of the machine affects them all. */
final class Comparison<C> {

  private static final int PASSES = Integer.getInteger("channels.passes", 3);

  /** Measures a contender in a fresh JVM, and returns the results by name. */
  interface Trial<C> {
    Map<String, Double> run(C contender, int pass) throws Exception;
  }

  private final Map<C, List<Map<String, Double>>> results = new HashMap<>();

  private Comparison() {}

  /** Runs each contender once in each pass. Each pass begins with the next contender. */
  static <C> Comparison<C> run(List<C> contenders, Trial<C> trial) throws Exception {
    var comparison = new Comparison<C>();
    for (int pass = 0; pass < PASSES; pass++) {
      for (int turn = 0; turn < contenders.size(); turn++) {
        var contender = contenders.get((pass + turn) % contenders.size());
        var result = trial.run(contender, pass);
        comparison.results.computeIfAbsent(contender, each -> new ArrayList<>()).add(result);
      }
    }
    return comparison;
  }

  Map<String, Double> firstPass(C contender) {
    return results.get(contender).get(0);
  }

  /** Returns three cells of a Markdown table: our figure, theirs, and the ratio. */
  String cells(String measure, C ours, C theirs) {
    return cells(samples(ours, measure), samples(theirs, measure));
  }

  private static String cells(Samples our, Samples their) {
    return String.join(" | ", our.summary(), their.summary(), our.ratioTo(their));
  }

  /** Returns the same cells for two measures of one contender. */
  String cellsOf(C contender, String measure, String other) {
    return cells(samples(contender, measure), samples(contender, other));
  }

  /** Returns the same cells without a ratio, for a figure that can be zero. */
  String cellsWithoutRatio(String measure, C ours, C theirs) {
    return String.join(
        " | ", samples(ours, measure).summary(), samples(theirs, measure).summary(), "");
  }

  private Samples samples(C contender, String measure) {
    return new Samples(results.get(contender).stream().mapToDouble(each -> each.get(measure)));
  }
}
