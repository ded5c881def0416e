package io.memberlist.research.experiment.paper;

import io.memberlist.research.experiment.Clusters;
import io.memberlist.research.experiment.Experiment;
import io.memberlist.research.experiment.Lifeguard;
import io.memberlist.research.experiment.Measure;
import io.memberlist.research.experiment.Plot;
import io.memberlist.research.experiment.Point;
import io.memberlist.research.experiment.Profile;
import io.memberlist.research.experiment.Results;
import io.memberlist.research.experiment.Sample;
import io.memberlist.research.experiment.Verdicts;
import io.memberlist.research.experiment.watch.Accusations;
import io.memberlist.research.experiment.watch.Detection;
import io.memberlist.research.experiment.watch.TrafficWatch;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.node.Behaviour;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Experiment E4: measures how well Lifeguard prevents false deaths while some members are blocked:
 * periodically ("interval"), once ("threshold") or at random ("sustained").
 */
final class LifeguardEffect implements Experiment {

  static final Measure FP = Measure.count("FP");
  static final Measure FP_OUTSIDE = Measure.count("FP−");
  static final Measure MESSAGES = Measure.count("messages");
  static final Measure BYTES = Measure.count("bytes");
  static final Measure LATE = Measure.count("not Alive 60 s after the last block");
  static final Measure STUCK = Measure.count("not Alive 240 s after the last block");
  private static final Measure T_DEAD_FIRST = Measure.seconds("t_dead_first");
  private static final Measure T_DEAD_ALL = Measure.seconds("t_dead_all");

  static final String INTERVAL = "interval";
  static final String THRESHOLD = "threshold";
  static final String SUSTAINED = "sustained";
  private static final int MEMBERS = 128;
  private static final Duration PROCESSING = Duration.ofNanos(20_000);
  private static final Duration CYCLES = Duration.ofSeconds(120);
  private static final Duration AFTERWARDS = Duration.ofSeconds(60);
  private static final int FOR_GOOD = 30_000;
  private static final int RUNS_OF_BURSTS = 32;

  @Override
  public String id() {
    return "E4";
  }

  @Override
  public String question() {
    return "Do the three mechanisms of Lifeguard reduce false positives as published, at the"
        + " published price?";
  }

  @Override
  public List<String> parameters() {
    return List.of("experiment, stream pings", "C", "D, I");
  }

  @Override
  public List<Point> grid(Profile profile, Variant variant) {
    var grid = new ArrayList<Point>();
    if (profile == Profile.QUICK) {
      interval(List.of(16), List.of(512), List.of(256), grid);
      interval(List.of(4, 16), List.of(2048, 16_384), List.of(256), grid);
      grid.removeIf(LifeguardEffect::onlyReported);
      grid.replaceAll(point -> hasRareBursts(point) ? point.times(RUNS_OF_BURSTS) : point);
      // Add a run with TCP pings for comparing the protocol variants,
      // because the improved variant's crash detection needs them.
      grid.add(Point.of(MEMBERS, 1).withAlpha(5).with(INTERVAL + "; on", 16, "16384 ms; 256 ms"));
      return grid;
    }
    interval(
        List.of(1, 4, 8, 12, 16, 20, 24, 28, 32),
        List.of(128, 512, 2048, 8192, 16_384, 32_768),
        List.of(1, 4, 16, 64, 256, 1024, 4096, 16_384),
        grid);
    grid.addAll(withStreams(grid));
    for (int c : List.of(1, 4, 8, 12, 16, 20, 24, 28, 32)) {
      for (int d = 128; d <= 32_768; d *= 2) {
        configurations(Point.of(MEMBERS, 2).with(THRESHOLD + "; off", c, d + " ms"), grid);
      }
    }
    for (int x : List.of(1, 2, 4, 8, 16, 32)) {
      var point = Point.of(100, 5).withAlpha(5).with(SUSTAINED + "; off", x, "");
      grid.add(point.with(Lifeguard.NONE));
      grid.add(point);
    }
    return grid;
  }

  /** Returns whether the quick profile skips this parameter combination. */
  private static boolean onlyReported(Point point) {
    boolean alone = List.of(Lifeguard.PROBE, Lifeguard.BUDDY).contains(point.lifeguard());
    return point.alpha() == 2 || alone && !LifeguardVerdicts.harmless(point);
  }

  /**
   * Returns whether the point needs many runs because its false deaths come in rare bursts (0 to 37
   * per run).
   */
  private static boolean hasRareBursts(Point point) {
    return point.alpha() == 5
        && List.of(Lifeguard.SUSPICION, Lifeguard.ALL).contains(point.lifeguard())
        && point.param2().equals("16")
        && block(point).toMillis() == 16_384;
  }

  /**
   * Adds the points with periodic blocking. One run each is usually enough, because most pass
   * criteria apply to sums over the grid.
   */
  private static void interval(
      List<Integer> members, List<Integer> blocks, List<Integer> pauses, List<Point> grid) {
    for (int c : members) {
      for (int d : blocks) {
        for (int i : pauses) {
          configurations(
              Point.of(MEMBERS, 1).with(INTERVAL + "; off", c, d + " ms; " + i + " ms"), grid);
        }
      }
    }
  }

  /** Returns every sixth scenario again with TCP pings enabled. */
  private static List<Point> withStreams(List<Point> grid) {
    var situations = grid.stream().filter(point -> point.lifeguard() == Lifeguard.NONE).toList();
    var again = new ArrayList<Point>();
    for (int i = 0; i < situations.size(); i += 6) {
      var off = situations.get(i);
      var on = off.with(INTERVAL + "; on", off.param2(), off.param3());
      again.add(on);
      again.add(on.with(Lifeguard.ALL));
    }
    return again;
  }

  private static void configurations(Point point, List<Point> grid) {
    for (var lifeguard :
        List.of(
            Lifeguard.NONE, Lifeguard.PROBE, Lifeguard.SUSPICION, Lifeguard.BUDDY, Lifeguard.ALL)) {
      grid.add(point.withAlpha(5).with(lifeguard));
    }
    grid.add(point.withAlpha(4));
    grid.add(point.withAlpha(2));
  }

  @Override
  public Sample run(Point point, Variant variant, long seed) {
    boolean streams = point.param1().endsWith("on");
    var cluster =
        Clusters.of(point, variant, seed)
            .behaviour(number -> Behaviour.DEFAULT.withProcessing(PROCESSING, Integer.MAX_VALUE))
            .config(c -> c.disableTcpPings(!streams))
            .warm();
    cluster.run(Clusters.CALM);
    var random = Clusters.choices(seed);
    var blocked = RandomSelection.of(cluster.nodes(), Integer.parseInt(point.param2()), random);
    var accusations = Accusations.of(cluster, blocked);
    var traffic = TrafficWatch.of(cluster);
    var sample = new Sample(seed);
    if (point.param1().startsWith(INTERVAL)) {
      new Blocking(cluster, block(point), pause(point), CYCLES).begin(blocked);
      cluster.run(CYCLES);
    } else if (point.param1().startsWith(THRESHOLD)) {
      threshold(point, cluster, blocked, sample);
    } else {
      blocked.forEach(node -> sustain(cluster, node, random, cluster.clock().now()));
      cluster.run(Duration.ofSeconds(300));
    }
    sample
        .put(FP, accusations.falseDeaths())
        .put(FP_OUTSIDE, accusations.falseDeathsOutside())
        .put(MESSAGES, traffic.totalMessages())
        .put(BYTES, traffic.totalBytes());
    if (point.param1().startsWith(INTERVAL)) {
      cluster.run(block(point).plus(AFTERWARDS));
      recovered(cluster, blocked, sample);
    }
    return sample.hash(cluster.hash());
  }

  /**
   * Records how often nodes still do not list a previously blocked member as alive, now and up to
   * 180 s later. The wait lets state exchanges, which run every 90 s, deliver missed refutations.
   */
  private static void recovered(SimCluster cluster, List<SimNode> blocked, Sample sample) {
    long late = Accusations.notAlive(cluster, blocked::contains);
    sample.put(LATE, late);
    long left = late;
    for (int i = 0; i < 3 && left > 0; i++) {
      cluster.run(AFTERWARDS);
      left = Accusations.notAlive(cluster, blocked::contains);
    }
    sample.put(STUCK, left);
  }

  private static Duration block(Point point) {
    return Duration.ofMillis(Integer.parseInt(point.param3().split(" ms", -1)[0]));
  }

  private static Duration pause(Point point) {
    return Duration.ofMillis(Integer.parseInt(point.param3().split(" ms", -1)[1].substring(2)));
  }

  private static void threshold(
      Point point, SimCluster cluster, List<SimNode> blocked, Sample sample) {
    var detection = Detection.of(cluster, blocked);
    long start = cluster.clock().now();
    blocked.forEach(node -> node.block(block(point)));
    cluster.run(block(point).plus(AFTERWARDS));
    if (block(point).toMillis() >= FOR_GOOD) {
      sample.put(T_DEAD_FIRST, mean(blocked, start, detection::first));
      sample.put(T_DEAD_ALL, mean(blocked, start, detection::lastSoFar));
    }
  }

  private static double mean(List<SimNode> nodes, long start, ToLongFunction<SimNode> moment) {
    return nodes.stream()
        .mapToLong(moment)
        .mapToDouble(at -> at < 0 ? Double.NaN : Clusters.seconds(start, at))
        .average()
        .orElse(Double.NaN);
  }

  /** Alternately blocks and unblocks the node for random times that average 2 s and 0.5 s. */
  private static void sustain(SimCluster cluster, SimNode node, SimRandom random, long start) {
    if (cluster.clock().now() - start < Duration.ofSeconds(300).toNanos()) {
      var on = Clusters.duration(-2 * Math.log(1 - random.nextDouble()));
      var off = Clusters.duration(-0.5 * Math.log(1 - random.nextDouble()));
      node.block(on);
      cluster.clock().after(on.plus(off), () -> sustain(cluster, node, random, start));
    }
  }

  @Override
  public void judge(Results results, Verdicts verdicts) {
    new LifeguardVerdicts(results, verdicts).judge();
  }

  @Override
  public List<Measure> noMoreThanCompat() {
    return List.of(FP);
  }

  @Override
  public List<Plot> plots(Results results) {
    var lines = new ArrayList<Plot.Line>();
    for (var lifeguard : List.of(Lifeguard.NONE, Lifeguard.SUSPICION, Lifeguard.ALL)) {
      var byMembers = new ArrayList<double[]>();
      for (int c : LifeguardVerdicts.members(results)) {
        double sum =
            results.sumOfMeans(
                p ->
                    LifeguardVerdicts.is(p, lifeguard, 5) && p.param2().equals(Integer.toString(c)),
                FP);
        byMembers.add(new double[] {c, sum});
      }
      var name = lifeguard == Lifeguard.NONE ? "SWIM" : "Lifeguard: " + lifeguard;
      lines.add(new Plot.Line(name, false, byMembers));
    }
    return List.of(
        new Plot(
            "E4-false-positives",
            "Members blocked again and again, α = 5",
            "blocked members",
            "false positives",
            false,
            false,
            lines));
  }
}
