package io.memberlist.research.experiment;

import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of running an experiment with one protocol variant.
 *
 * @param results the measurements
 * @param verdicts the outcome of each check
 * @param seed the seed of the first repetition
 * @param seconds the elapsed real time
 */
public record ExperimentResult(
    Experiment experiment, Results results, List<Verdict> verdicts, long seed, double seconds) {

  /**
   * Returns a copy with additional verdicts that compare this result with {@code compat}, the
   * result without the protocol improvements.
   */
  public ExperimentResult against(ExperimentResult compat) {
    var judged = new Verdicts(results.profile());
    for (var measure : experiment.noMoreThanCompat()) {
      new Comparison(compat.results, results, measure).judge(judged);
    }
    var all = new ArrayList<>(verdicts);
    all.addAll(judged.all());
    return new ExperimentResult(experiment, results, List.copyOf(all), seed, seconds);
  }

  public List<Verdict> failures() {
    return verdicts.stream().filter(verdict -> verdict.outcome() == Verdict.Outcome.FAIL).toList();
  }
}
