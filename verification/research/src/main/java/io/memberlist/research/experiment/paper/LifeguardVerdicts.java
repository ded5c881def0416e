package io.memberlist.research.experiment.paper;

import io.memberlist.research.experiment.Estimate;
import io.memberlist.research.experiment.Lifeguard;
import io.memberlist.research.experiment.Measure;
import io.memberlist.research.experiment.Point;
import io.memberlist.research.experiment.Profile;
import io.memberlist.research.experiment.Results;
import io.memberlist.research.experiment.Sample;
import io.memberlist.research.experiment.SampleStatistics;
import io.memberlist.research.experiment.Verdicts;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Evaluates experiment E4 by comparing Lifeguard's totals with those of plain SWIM. */
final class LifeguardVerdicts {

  private static final int ENOUGH = 50;
  private static final int HARMLESS_MILLIS = 512;

  private final Results results;
  private final Verdicts verdicts;

  LifeguardVerdicts(Results results, Verdicts verdicts) {
    this.results = results;
    this.verdicts = verdicts;
  }

  /** Returns whether the point has periodic blocking, no TCP pings and the given settings. */
  static boolean is(Point point, Lifeguard lifeguard, int alpha) {
    return interval(point) && point.lifeguard() == lifeguard && point.alpha() == alpha;
  }

  private static boolean interval(Point point) {
    return point.param1().equals(LifeguardEffect.INTERVAL + "; off");
  }

  /** Returns the distinct numbers of blocked members in the grid, in ascending order. */
  static List<Integer> members(Results results) {
    return results.points(LifeguardVerdicts::interval).stream()
        .map(point -> Integer.parseInt(point.param2()))
        .distinct()
        .sorted()
        .toList();
  }

  /** Evaluates the runs with periodic blocking and no TCP pings. */
  void judge() {
    if (results.points(LifeguardVerdicts::interval).isEmpty()) {
      return;
    }
    verdicts.info("FP of SWIM, α = 5", Long.toString(Math.round(swim(LifeguardEffect.FP))));
    share("LHA-Probe", Lifeguard.PROBE);
    share("Buddy System", Lifeguard.BUDDY);
    share("LHA-Suspicion", Lifeguard.SUSPICION);
    share("Lifeguard", Lifeguard.ALL);
    double all = ofSwim(LifeguardEffect.FP, Lifeguard.ALL, 5);
    atMost(
        "FP of LHA-Suspicion, share of SWIM's",
        ofSwim(LifeguardEffect.FP, Lifeguard.SUSPICION, 5),
        0.10);
    atMost("FP of Lifeguard, share of SWIM's", all, 0.05);
    verdicts.atMost(
        "FP of Lifeguard minus LHA-Suspicion's · 1.1, per run",
        Estimate.cautiousMean(excessOverSuspicion()),
        0);
    if (results.profile() == Profile.FULL && swim(LifeguardEffect.FP_OUTSIDE) >= ENOUGH) {
      atMost(
          "FP− of Lifeguard, share of SWIM's",
          ofSwim(LifeguardEffect.FP_OUTSIDE, Lifeguard.ALL, 5),
          0.15);
    }
    double messages = ofSwim(LifeguardEffect.MESSAGES, Lifeguard.ALL, 5);
    double bytes = ofSwim(LifeguardEffect.BYTES, Lifeguard.ALL, 5);
    double tuned = ofSwim(LifeguardEffect.FP, Lifeguard.ALL, 4);
    atMost("messages of Lifeguard, share of SWIM's", messages, 1.25);
    atMost("bytes of Lifeguard, share of SWIM's", bytes, 1.15);
    atMost("FP of Lifeguard at α = 4, share of SWIM's at α = 5", tuned, 0.15);
    if (situations(Lifeguard.ALL, 2) > 0) {
      verdicts.info(
          "FP of Lifeguard at α = 2, share of SWIM's at α = 5",
          percent(ofSwim(LifeguardEffect.FP, Lifeguard.ALL, 2)));
    }
    verdicts.atLeast("rank correlation of SWIM's FP with C", Estimate.exact(correlation()), 0.9);
    verdicts.exactly(
        "FP where D ≤ 512 ms",
        results.over(p -> interval(p) && harmless(p), LifeguardEffect.FP).sum(),
        0);
    verdicts.info(
        "blocked members not Alive 60 s after the last block",
        Double.toString(results.over(LifeguardVerdicts::interval, LifeguardEffect.LATE).sum()));
    verdicts.exactly(
        "blocked members not Alive 240 s after the last block",
        results.over(LifeguardVerdicts::interval, LifeguardEffect.STUCK).sum(),
        0);
    verdicts.goal("FP of Lifeguard, share of SWIM's", Estimate.exact(all), 0.0153);
    verdicts.goal("messages of Lifeguard", Estimate.exact(messages), 1.106);
    verdicts.goal("bytes of Lifeguard", Estimate.exact(bytes), 0.98);
    verdicts.goal("FP of Lifeguard at α = 4", Estimate.exact(tuned), 0.044);
  }

  private void atMost(String gate, double measured, double limit) {
    verdicts.atMost(gate, Estimate.exact(measured), limit);
  }

  /**
   * Reports the results with these Lifeguard features as percentages of plain SWIM's, unless SWIM
   * ran in more scenarios.
   */
  private void share(String name, Lifeguard lifeguard) {
    if (situations(lifeguard, 5) < situations(Lifeguard.NONE, 5)) {
      return;
    }
    verdicts.info(
        name + ": FP, FP−, messages, bytes as shares of SWIM's",
        percent(ofSwim(LifeguardEffect.FP, lifeguard, 5))
            + ", "
            + percent(ofSwim(LifeguardEffect.FP_OUTSIDE, lifeguard, 5))
            + ", "
            + percent(ofSwim(LifeguardEffect.MESSAGES, lifeguard, 5))
            + ", "
            + percent(ofSwim(LifeguardEffect.BYTES, lifeguard, 5)));
  }

  private int situations(Lifeguard lifeguard, int alpha) {
    return results.points(point -> is(point, lifeguard, alpha)).size();
  }

  private static String percent(double share) {
    return Double.isFinite(share) ? Math.round(1000 * share) / 10.0 + " %" : "–";
  }

  private double swim(Measure measure) {
    return sum(measure, Lifeguard.NONE, 5);
  }

  private double ofSwim(Measure measure, Lifeguard lifeguard, int alpha) {
    return sum(measure, lifeguard, alpha) / swim(measure);
  }

  private double sum(Measure measure, Lifeguard lifeguard, int alpha) {
    return results.sumOfMeans(point -> is(point, lifeguard, alpha), measure);
  }

  /**
   * Returns, per scenario and seed, how far the false deaths with all Lifeguard features exceed
   * their limit: 1.1 times those with suspicion confirmations alone.
   *
   * <p>In the quick profile, these deaths come from the scenario that blocks 16 members for 16 s at
   * a time, and vary from 0 to 37 per run. Seeds 1 to 100 total 883 with confirmations alone and
   * 936 with all features, a ratio of 1.06 (95 % interval 0.86 to 1.32). That meets the limit, yet
   * 52 of the 100 individual runs exceed it.
   *
   * <p>The quick profile therefore runs that scenario 32 times per configuration, which takes one
   * CPU minute, and fails if the mean excess is above three standard errors. Resampling the 100
   * runs shows that about one such check in 500 fails by chance. It detects a doubling of false
   * deaths about half the time, and a tripling 96 % of the time. Only the full profile strictly
   * enforces the factor of 1.1.
   */
  private SampleStatistics excessOverSuspicion() {
    var excess = DoubleStream.builder();
    for (var point : results.points(each -> is(each, Lifeguard.ALL, 5))) {
      var all = results.samples(point);
      var alone = results.samples(point.with(Lifeguard.SUSPICION));
      for (int run = 0; run < all.size(); run++) {
        excess.add(falseDeaths(all.get(run)) - 1.1 * falseDeaths(alone.get(run)));
      }
    }
    return new SampleStatistics(excess.build().toArray());
  }

  private static double falseDeaths(Sample sample) {
    return Objects.requireNonNull(sample.value(LifeguardEffect.FP));
  }

  /**
   * Returns whether the point blocks members too briefly to cause a false death, with or without
   * Lifeguard.
   */
  static boolean harmless(Point point) {
    return Integer.parseInt(point.param3().split(" ms", -1)[0]) <= HARMLESS_MILLIS;
  }

  /**
   * Returns Spearman's rank correlation between the number of blocked members and plain SWIM's
   * false deaths. The member counts are sorted, so their index is their rank.
   */
  private double correlation() {
    var members = members(results);
    var counts =
        members.stream()
            .mapToDouble(c ->
                results
                    .over(
                        p -> is(p, Lifeguard.NONE, 5) && p.param2().equals(Integer.toString(c)),
                        LifeguardEffect.FP)
                    .sum())
            .toArray();
    double squares = 0;
    for (int i = 0; i < counts.length; i++) {
      double own = counts[i];
      long below = IntStream.range(0, counts.length).filter(k -> counts[k] < own).count();
      long same = IntStream.range(0, counts.length).filter(k -> counts[k] == own).count();
      double rank = below + (same - 1) / 2.0;
      squares += (rank - i) * (rank - i);
    }
    double n = counts.length;
    return 1 - 6 * squares / (n * (n * n - 1));
  }
}
