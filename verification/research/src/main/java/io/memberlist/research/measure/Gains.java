package io.memberlist.research.measure;

import io.memberlist.Config;
import io.memberlist.NodeState;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Measures the benefit of the protocol improvements ({@code docs/dev/extensions.md} §21.1). Each
 * method simulates one cluster with the given random seed.
 *
 * @param improved whether the improvements are enabled
 */
public record Gains(boolean improved) {

  /** The longest wait for an outcome. A result this long means that the wait timed out. */
  public static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Duration CALM = Duration.ofSeconds(5);
  private static final Duration STEP = Duration.ofMillis(10);
  private static final long MOMENTS = Long.MIN_VALUE;

  private SimClusterBuilder cluster(long seed, int nodes) {
    var described = SimCluster.of(seed).nodes(nodes).withoutHash();
    return improved ? described.improved() : described;
  }

  /**
   * Returns how long a new cluster takes to converge when all nodes join through the first one. On
   * timeout, returns {@code within} plus {@link #LIMIT}.
   *
   * @param within the period over which the joins are randomly spread; the result includes it
   */
  public Duration bootstrap(
      long seed, int nodes, Supplier<Config.Builder> preset, Duration within) {
    var cluster = cluster(seed, nodes).preset(preset).off();
    var moments = new SimRandom(seed, MOMENTS);
    var first = cluster.node(0);
    first.start();
    for (int i = 1; i < nodes; i++) {
      var node = cluster.node(i);
      cluster
          .clock()
          .after(
              Duration.ofNanos(moments.nextLong(within.toNanos())),
              () -> {
                node.start();
                node.joinUntilReached(first);
              });
    }
    cluster.run(within);
    return within.plus(await(cluster, () -> cluster.converged()));
  }

  /**
   * The recovery from a network partition.
   *
   * @param took the time from the end of the partition until the cluster converged
   * @param most the most refutations by one member after the partition ended
   */
  public record Healing(Duration took, long most) {}

  /** Splits a converged cluster in half for the given time, then measures its recovery. */
  public Healing heal(long seed, int nodes, Duration cut) {
    var cluster = cluster(seed, nodes).warm();
    cluster.run(CALM);
    var left = IntStream.range(0, nodes / 2).boxed().toList();
    var right = IntStream.range(nodes / 2, nodes).boxed().toList();
    cluster.network().partition(left, right);
    cluster.run(cut);
    cluster.network().heal();
    var before = cluster.nodes().stream().mapToLong(Gains::refutations).toArray();
    var took = await(cluster, () -> cluster.converged());
    cluster.run(CALM.multipliedBy(2));
    long most =
        IntStream.range(0, nodes)
            .mapToLong(i -> refutations(cluster.node(i)) - before[i])
            .max()
            .orElse(0);
    return new Healing(took, most);
  }

  private static long refutations(SimNode node) {
    return node.count(Metric.REFUTATIONS);
  }

  /** Kills a process and returns the time until all other nodes list it as dead. */
  public Duration crash(long seed, int nodes) {
    return crash(cluster(seed, nodes).warm());
  }

  static Duration crash(SimCluster cluster) {
    var victim = victim(cluster);
    victim.kill();
    return await(cluster, () -> dead(cluster, victim));
  }

  /**
   * Like {@link #crash}, but powers the machine off, so connections time out instead of being
   * refused.
   */
  public Duration powerOff(long seed, int nodes) {
    return powerOff(cluster(seed, nodes).warm());
  }

  static Duration powerOff(SimCluster cluster) {
    var victim = victim(cluster);
    victim.powerOff();
    return await(cluster, () -> dead(cluster, victim));
  }

  /** Returns the time from a call of {@code leave} until no node lists the caller as a member. */
  public Duration leave(long seed, int nodes) {
    var cluster = cluster(seed, nodes).warm();
    victim(cluster).leave();
    return await(
        cluster, () -> cluster.nodes().stream().allMatch(node -> node.state().members() < nodes));
  }

  /**
   * Powers off two of four nodes in turn, and returns how long the remaining two take to declare
   * the second one dead.
   */
  public Duration secondCrash(long seed) {
    return secondCrash(cluster(seed, 4).warm());
  }

  static Duration secondCrash(SimCluster cluster) {
    var first = victim(cluster);
    first.powerOff();
    await(cluster, () -> dead(cluster, first));
    cluster.run(CALM);
    var second = cluster.running().getFirst();
    second.powerOff();
    return await(cluster, () -> dead(cluster, second));
  }

  /**
   * Returns how often a node declares a running member dead when packets are lost and, as with a
   * rejecting firewall, all TCP connections are refused.
   */
  public long wronglyDead(long seed, int nodes, double loss, Duration time) {
    var link = LinkConditions.DEFAULT.withLoss(loss).withStreams(1, 0);
    var deaths = new Deaths();
    var cluster = cluster(seed, nodes).network(link).warm();
    cluster.observe(deaths);
    cluster.run(time);
    return deaths.count();
  }

  private static SimNode victim(SimCluster cluster) {
    var chance = new SimRandom(cluster.seed(), MOMENTS);
    cluster.run(CALM.plusNanos(chance.nextLong(Duration.ofSeconds(1).toNanos())));
    return cluster.node(chance.nextInt(cluster.size()));
  }

  private static boolean dead(SimCluster cluster, SimNode gone) {
    for (var node : cluster.nodes()) {
      if (node.running() && node.sees(gone) != NodeState.DEAD) {
        return false;
      }
    }
    return true;
  }

  private static Duration await(SimCluster cluster, java.util.function.BooleanSupplier condition) {
    long start = cluster.clock().now();
    while (!condition.getAsBoolean() && cluster.clock().now() - start < LIMIT.toNanos()) {
      cluster.run(STEP);
    }
    return Duration.ofNanos(cluster.clock().now() - start);
  }
}
