package io.memberlist.research.experiment;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;

/** Cluster setup and time conversions that the experiments share. */
public final class Clusters {

  /** How long a new cluster usually runs before measurements begin. */
  public static final Duration CALM = Duration.ofSeconds(5);

  /** The default probe interval. */
  public static final long PERIOD_NANOS = 1_000_000_000;

  private static final long CHOICES = 0xE0;

  private Clusters() {}

  /** Returns a builder for a LAN cluster with the parameters of the grid point. */
  public static SimClusterBuilder of(Point point, Variant variant, long seed) {
    return SimCluster.of(seed)
        .nodes(point.n())
        .network(LinkConditions.DEFAULT.withLoss(point.loss()))
        .options(point.lifeguard().options())
        .config(variant::configure)
        .config(
            config -> config.suspicionMult(point.alpha()).suspicionMaxTimeoutMult(point.beta()));
  }

  /** Returns the random generator for an experiment's own choices, such as which node fails. */
  public static SimRandom choices(long seed) {
    return new SimRandom(seed, CHOICES);
  }

  /** Returns the seconds between two nanosecond timestamps. */
  public static double seconds(long from, long to) {
    return (to - from) / 1e9;
  }

  public static Duration duration(double seconds) {
    return Duration.ofNanos(Math.round(seconds * 1e9));
  }
}
