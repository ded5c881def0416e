package io.memberlist.research.benchmark;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.openjdk.jmh.results.RunResult;

/**
 * A benchmark beside its baseline.
 *
 * @param name class and method
 * @param nanos ours, per call
 * @param baseline the same for the baseline
 */
record Comparison(String name, double nanos, double baseline) {

  private static final String BASELINE = "Baseline";

  /**
   * Pairs what was run.
   *
   * @throws IllegalStateException if one of a pair was not run
   */
  static List<Comparison> of(Collection<RunResult> results) {
    var nanos = new TreeMap<String, Double>();
    for (var result : results) {
      nanos.put(name(result), result.getPrimaryResult().getScore());
    }
    var comparisons = new ArrayList<Comparison>();
    for (var name : nanos.keySet()) {
      if (!name.endsWith(BASELINE)) {
        comparisons.add(new Comparison(name, score(nanos, name), score(nanos, name + BASELINE)));
      } else {
        score(nanos, name.substring(0, name.length() - BASELINE.length()));
      }
    }
    return comparisons;
  }

  private static String name(RunResult result) {
    var benchmark = result.getParams().getBenchmark();
    int method = benchmark.lastIndexOf('.');
    return benchmark.substring(benchmark.lastIndexOf('.', method - 1) + 1);
  }

  private static double score(TreeMap<String, Double> nanos, String name) {
    var score = nanos.get(name);
    if (score == null) {
      throw new IllegalStateException(
          name + " was not run; choose benchmarks so that their baselines run with them");
    }
    return score;
  }

  /** Markdown. */
  static String table(List<Comparison> comparisons) {
    var text = new StringBuilder("| | ns | baseline, ns | ratio |\n|---|---|---|---|\n");
    for (var row : comparisons) {
      text.append(
          String.format(
              Locale.ROOT,
              "| %s | %,.0f | %,.0f | %.2f |%n",
              row.name,
              row.nanos,
              row.baseline,
              row.nanos / row.baseline));
    }
    return text.toString();
  }
}
