package io.memberlist.simulator.campaign;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.node.Behaviour;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a run that its seed decides before the first event.
 *
 * @param nodes the size of the cluster
 * @param improved whether all additions to the protocol are enabled
 * @param encrypted whether the nodes have a key, so that they detect corrupted packets
 * @param compressed whether compression is enabled
 * @param pushPull the {@code pushPullInterval}
 * @param remember the {@code gossipToTheDeadTime}
 * @param reclaim the {@code deadNodeReclaimTime}
 * @param delegates whether each node has an application that broadcasts, is slow and throws
 * @param strangeClocks whether clocks start at arbitrary values and drift
 * @param slow whether processing a packet takes time
 * @param stormy how long faults are injected
 */
record CampaignPlan(
    int nodes,
    boolean improved,
    boolean encrypted,
    boolean compressed,
    Duration pushPull,
    Duration remember,
    Duration reclaim,
    boolean delegates,
    boolean strangeClocks,
    boolean slow,
    Duration stormy) {

  private static final int MIN_NODES = 2;
  private static final int ZONES = 3;

  /**
   * Derives the plan from a seed.
   *
   * @param variant null to let the seed decide
   */
  static CampaignPlan of(long seed, int maxNodes, @Nullable Variant variant) {
    var random = new SimRandom(seed, -1);
    int range = maxNodes - MIN_NODES + 1;
    int nodes = MIN_NODES + Math.min(random.nextInt(range), random.nextInt(range));
    return new CampaignPlan(
        nodes,
        improved(variant, random.nextBoolean()),
        random.chance(0.4),
        random.chance(0.3),
        Duration.ofSeconds(random.between(5, 30)),
        Duration.ofSeconds(random.between(5, 30)),
        Duration.ofSeconds(random.nextBoolean() ? 0 : random.between(1, 10)),
        random.chance(0.4),
        random.chance(0.3),
        random.chance(0.2),
        Duration.ofSeconds(random.between(20, 120)));
  }

  private static boolean improved(@Nullable Variant variant, boolean chosen) {
    return variant == null ? chosen : variant == Variant.IMPROVED;
  }

  /** Returns this plan without delegates, which leaves their place to another application. */
  CampaignPlan forApplication(boolean allowStrangeClocks) {
    return new CampaignPlan(
        nodes,
        improved,
        encrypted,
        compressed,
        pushPull,
        remember,
        reclaim,
        false,
        strangeClocks && allowStrangeClocks,
        slow,
        stormy);
  }

  SimCluster cluster(long seed) {
    var random = new SimRandom(seed, -2);
    var builder =
        SimCluster.of(seed).nodes(nodes).config((number, config) -> configure(config, random));
    var cluster = withBehaviours(builder, random).off();
    if (seed < 0) { // The other seeds keep their even network, so that recorded ones repeat.
      spreadOverZones(cluster, new SimRandom(seed, -9));
    }
    return cluster;
  }

  /** Puts each machine into one of three zones, each of which is 0.2 to 1 ms from their centre. */
  private void spreadOverZones(SimCluster cluster, SimRandom random) {
    long[] toCentre =
        LongStream.range(0, ZONES).map(i -> random.between(200_000, 1_000_000)).toArray();
    int[] zone = IntStream.range(0, nodes).map(i -> random.nextInt(ZONES)).toArray();
    for (int a = 0; a < nodes; a++) {
      for (int b = 0; b < a; b++) {
        if (zone[a] != zone[b]) {
          cluster.network().distance(a, b, Duration.ofNanos(toCentre[zone[a]] + toCentre[zone[b]]));
        }
      }
    }
  }

  private Config.Builder configure(Config.Builder config, SimRandom random) {
    config
        .pushPullInterval(pushPull)
        .gossipToTheDeadTime(remember)
        .deadNodeReclaimTime(reclaim)
        .enableCompression(compressed);
    if (improved) {
      config.withImprovements();
    }
    if (encrypted) {
      config.keyring(Keyring.of(new byte[16])).label("campaign");
    }
    if (delegates) {
      new Application(new SimRandom(random.nextLong(), 0)).install(config);
    }
    return config;
  }

  private SimClusterBuilder withBehaviours(SimClusterBuilder builder, SimRandom random) {
    var behaviours = new Behaviour[nodes];
    for (int i = 0; i < nodes; i++) {
      var behaviour = Behaviour.DEFAULT;
      if (strangeClocks) {
        behaviour = behaviour.withClock(random.nextLong(), random.between(-1_000_000, 1_000_000));
      }
      if (slow) {
        behaviour =
            behaviour.withProcessing(Duration.ofNanos(random.between(10_000, 500_000)), 256);
      }
      if (delegates) {
        behaviour = behaviour.withHandler(Duration.ofMillis(random.between(0, 2000)));
      }
      behaviours[i] = behaviour;
      random.nextBoolean(); // This unused draw keeps recorded seeds reproducible.
    }
    return builder.behaviour(number -> behaviours[number]);
  }

  /** Returns the minimum suspicion timeout for the whole cluster. */
  Duration suspicion() {
    double scale = Math.max(1, Math.log10(nodes));
    return Duration.ofNanos((long) (4e9 * scale));
  }

  /** Returns the longest partition that the protocol heals without its additions. */
  Duration selfHealingLimit() {
    return Duration.ofSeconds(1).plus(suspicion());
  }

  /** Returns how long a dead record can keep another address from reclaiming its name. */
  Duration pruneTime() {
    return remember.plusSeconds(2L * nodes);
  }

  /**
   * Returns how long the views may take to agree after the last fault. The bound adds up the last
   * suspicions, probes slowed by bad health, stream timeouts, the pruning of records with old
   * addresses, push/pulls with random members, and rejoin.
   */
  Duration convergenceBound() {
    var dying = suspicion().multipliedBy(6).plusSeconds(9 + 10);
    int doublings = 32 - Integer.numberOfLeadingZeros(nodes);
    int stretched = Math.max(1, doublings - 4);
    var exchanging = pushPull.multipliedBy(stretched).multipliedBy(4L + doublings);
    var rejoining = improved ? Duration.ofSeconds(99 + 10) : Duration.ZERO;
    return dying.plus(pruneTime()).plus(exchanging).plus(rejoining);
  }
}
