package io.memberlist.research.experiment.paper;

import io.memberlist.research.experiment.Clusters;
import io.memberlist.research.experiment.Estimate;
import io.memberlist.research.experiment.Experiment;
import io.memberlist.research.experiment.Measure;
import io.memberlist.research.experiment.Point;
import io.memberlist.research.experiment.Profile;
import io.memberlist.research.experiment.Results;
import io.memberlist.research.experiment.Sample;
import io.memberlist.research.experiment.Verdicts;
import io.memberlist.simulator.Variant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Experiment E8: measures what the running members see during a rolling restart. */
final class RollingRestart implements Experiment {

  /** The name and address that a member has after its restart. */
  enum Identity {
    SAME("same"),
    NEW_ADDRESS("new address"),
    NEW_NAME("new name");

    private final String text;

    Identity(String text) {
      this.text = text;
    }
  }

  private static final Measure T_GONE = Measure.seconds("stop to gone everywhere, median");
  private static final Measure T_BACK = Measure.seconds("start to Alive everywhere, median");
  private static final Measure T_BACK_MOST = Measure.seconds("start to Alive everywhere, slowest");
  private static final Measure NOT_BACK = Measure.count("not back within 60 s");
  private static final Measure LEAVES_MOST = Measure.count("leave events per restart, most");
  private static final Measure JOINS_MOST = Measure.count("join events per restart, most");
  private static final Measure ONCE_EACH = Measure.count("share with 1 leave and 1 join");
  private static final Measure UNEVEN = Measure.count("bystanders with unequal leaves and joins");
  private static final Measure FP = Measure.count("FP");
  private static final Measure CONFLICTS = Measure.count("name conflicts");
  private static final Measure MOST_MISSING = Measure.count("members missing in a view, most");
  private static final Measure LOST = Measure.count("settled members missing in a view, most");
  private static final Measure T_FINAL = Measure.seconds("last start to all views complete");
  private static final Measure COMPLETE = Measure.count("complete within 10 min");

  private static final String GRACEFUL = "graceful";
  private static final String KILL = "kill";

  /**
   * The required fraction of observing nodes that see a restart as one leave and one join. It is
   * below 1 because a node that misses the leave message sees neither event. If each node gossips 8
   * copies, that happens with probability e^-8.
   */
  private static final double MOST_BYSTANDERS = 0.998;

  /** Gossip should reach all members well within this many seconds. */
  private static final double AT_ONCE = 5;

  private static final double EXCHANGE_INTERVAL = 30;
  private static final Duration RECLAIM = Duration.ofSeconds(1);

  @Override
  public String id() {
    return "E8";
  }

  @Override
  public String question() {
    return "How does a rolling restart look to the members that keep running?";
  }

  @Override
  public List<String> parameters() {
    return List.of("stop, identity", "pause", "wait, at a time");
  }

  @Override
  public List<Point> grid(Profile profile, Variant variant) {
    boolean quick = profile == Profile.QUICK;
    var grid = new ArrayList<Point>();
    for (int n : quick ? List.of(50) : List.of(10, 50, 200)) {
      for (var stop : List.of(GRACEFUL, KILL)) {
        for (var identity : Identity.values()) {
          for (double pause : quick ? List.of(2.0) : List.of(0.5, 2.0, 5.0, 20.0)) {
            for (int wait : quick ? List.of(0) : List.of(0, 5)) {
              int tenth = (int) Math.ceil(n / 10.0);
              for (int number : quick || tenth == 1 ? List.of(1) : List.of(1, tenth)) {
                grid.add(
                    Point.of(n, quick ? 2 : n < 200 ? 10 : 1)
                        .with(stop + "; " + identity.text, pause + " s", wait + " s; " + number));
              }
            }
          }
        }
      }
    }
    return grid;
  }

  @Override
  public Sample run(Point point, Variant variant, long seed) {
    boolean moves = point.param1().endsWith(Identity.NEW_ADDRESS.text);
    var cluster =
        Clusters.of(point, variant, seed)
            .config(c -> moves ? c.deadNodeReclaimTime(RECLAIM) : c)
            .joined();
    cluster.run(Clusters.CALM);
    var restarts =
        new RollingRestartRun(
            cluster,
            Clusters.choices(seed),
            point.param1().startsWith(GRACEFUL),
            identity(point),
            Clusters.duration(pause(point)),
            Duration.ofSeconds(Integer.parseInt(point.param3().split(" s; ", -1)[0])),
            atATime(point));
    restarts.run();
    return new Sample(seed)
        .put(T_GONE, restarts.gone().median())
        .put(T_BACK, restarts.back().median())
        .put(T_BACK_MOST, restarts.back().max())
        .put(NOT_BACK, point.n() - restarts.back().size())
        .put(LEAVES_MOST, restarts.leaves().max())
        .put(ONCE_EACH, restarts.onceEach())
        .put(JOINS_MOST, restarts.joins().max())
        .put(UNEVEN, restarts.uneven())
        .put(FP, restarts.falseDeaths())
        .put(CONFLICTS, restarts.conflicts())
        .put(MOST_MISSING, restarts.mostMissing())
        .put(LOST, restarts.lost())
        .put(T_FINAL, restarts.complete())
        .put(COMPLETE, Double.isNaN(restarts.complete()) ? 0 : 1)
        .hash(cluster.hash());
  }

  private static Identity identity(Point point) {
    for (var identity : Identity.values()) {
      if (point.param1().endsWith("; " + identity.text)) {
        return identity;
      }
    }
    throw new IllegalArgumentException(point.param1());
  }

  private static double pause(Point point) {
    return Double.parseDouble(point.param2().replace(" s", ""));
  }

  private static int atATime(Point point) {
    return Integer.parseInt(point.param3().split(" s; ", -1)[1]);
  }

  @Override
  public void judge(Results results, Verdicts verdicts) {
    for (var point : results.points()) {
      var where =
          ", n = "
              + point.n()
              + ", "
              + point.param1()
              + ", pause "
              + point.param2()
              + ", wait "
              + point.param3()
              + " at a time";
      verdicts.exactly("FP" + where, results.of(point, FP).sum(), 0);
      verdicts.exactly(
          "settled members missing in a view, most" + where, results.of(point, LOST).max(), 0);
      if (identity(point) != Identity.NEW_ADDRESS) {
        verdicts.goal(
            "members missing in a view" + where,
            Estimate.exact(results.of(point, MOST_MISSING).max()),
            atATime(point));
      }
      if (point.param1().startsWith(GRACEFUL)) {
        graceful(point, where, results, verdicts);
      } else if (identity(point) == Identity.SAME) {
        killed(point, where, results, verdicts);
      }
    }
  }

  private static void graceful(Point point, String where, Results results, Verdicts verdicts) {
    verdicts.exactly("leaves per restart, most" + where, results.of(point, LEAVES_MOST).max(), 1);
    verdicts.exactly("joins per restart, most" + where, results.of(point, JOINS_MOST).max(), 1);
    verdicts.atLeast(
        "share of bystanders with 1 leave and 1 join" + where,
        Estimate.mean(results.of(point, ONCE_EACH)),
        MOST_BYSTANDERS);
    verdicts.exactly("complete within 10 min" + where, results.of(point, COMPLETE).mean(), 1);
    if (atATime(point) == 1 || identity(point) != Identity.NEW_ADDRESS) {
      verdicts.atMost(
          "last start to all views complete, median" + where,
          Estimate.median(results.of(point, T_FINAL)),
          completion(point, results.variant()));
    }
  }

  /**
   * Returns the seconds allowed for all member lists to become complete. Without the protocol
   * improvements, members that restart together may miss each other until their first state
   * exchange.
   */
  private static double completion(Point point, Variant variant) {
    boolean mayMiss = variant == Variant.COMPAT && atATime(point) > 1;
    return mayMiss ? firstExchange(point.n()) : AT_ONCE;
  }

  /**
   * Returns an upper bound on the seconds from a node's start to its first periodic state exchange,
   * in a cluster of {@code n} members.
   */
  private static double firstExchange(int n) {
    double factor = 1 + Math.max(0, Math.ceil(Math.log(n / 32.0) / Math.log(2)));
    return EXCHANGE_INTERVAL * (1 + factor);
  }

  private static void killed(Point point, String where, Results results, Verdicts verdicts) {
    verdicts.atMost(
        "leaves per restart, most" + where,
        Estimate.exact(results.of(point, LEAVES_MOST).max()),
        1);
    verdicts.exactly(
        "bystanders with unequal leaves and joins" + where, results.of(point, UNEVEN).sum(), 0);
    if (pause(point) < 1 + point.minSuspicion()) {
      verdicts.atMost(
          "start to Alive everywhere" + where, Estimate.mean(results.of(point, T_BACK)), 2);
    }
  }

  @Override
  public String expected(Point point, Variant variant, Measure measure) {
    boolean graceful = point.param1().startsWith(GRACEFUL);
    if (measure.equals(T_GONE)) {
      return graceful ? "< 0.9" : "";
    }
    if (measure.equals(T_BACK)) {
      return graceful ? "< 1.5" : identity(point) == Identity.SAME ? "≤ 2" : "";
    }
    return "";
  }
}
