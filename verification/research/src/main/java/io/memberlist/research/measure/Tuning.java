package io.memberlist.research.measure;

import io.memberlist.Config;
import io.memberlist.simulator.SimCluster;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * What settings mean for the detection of failures: how soon the others know of one, and how long
 * members may pause without being taken for dead. All additions are on.
 *
 * @param nodes size of the cluster
 * @param base configuration that every node begins with
 */
public record Tuning(int nodes, Supplier<Config.Builder> base) {

  /** Members that pause at the same time, if there are that many. */
  private static final int PAUSED = 4;

  private static final Duration CALM = Duration.ofSeconds(5);

  private SimCluster cluster(long seed) {
    return SimCluster.of(seed).nodes(nodes).preset(base).improved().withoutHash().warm();
  }

  /** From the end of a process until all others know. */
  public Duration crash(long seed) {
    return Gains.crash(cluster(seed));
  }

  /** From the moment when a machine vanishes until all others know. */
  public Duration powerOff(long seed) {
    return Gains.powerOff(cluster(seed));
  }

  /** Whether nobody is taken for dead while some members pause for so long. */
  public boolean survives(long seed, Duration pause) {
    var deaths = new Deaths();
    var cluster = cluster(seed);
    cluster.observe(deaths);
    cluster.run(CALM);
    for (int i = 0; i < Math.min(PAUSED, nodes - 1); i++) {
      cluster.node(i).pause(pause);
    }
    cluster.run(pause.plus(CALM));
    return deaths.count() == 0;
  }
}
