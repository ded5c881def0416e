package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.check.Coverage;
import io.memberlist.simulator.check.Coverage.Met;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;

/** The random faults that processes survive: bad links, cuts and stalls. */
final class Outages {

  private static final long MAX_DURATION_NANOS = Duration.ofSeconds(60).toNanos();

  private final SimCluster cluster;
  private final CampaignPlan plan;
  private final Coverage coverage;
  private final SimRandom random;
  private final TimedFaults cuts;
  private final TimedFaults badLinks;
  private boolean split;

  Outages(SimCluster cluster, CampaignPlan plan, Coverage coverage, SimRandom random) {
    this.cluster = cluster;
    this.plan = plan;
    this.coverage = coverage;
    this.random = random;
    cuts = new TimedFaults(cluster.clock(), cluster.network()::heal);
    badLinks = new TimedFaults(cluster.clock(), cluster.network()::resetLinks);
  }

  /** Repairs the network. Stalled processes resume on their schedule. */
  void end() {
    cuts.end();
    badLinks.end();
    cluster.network().conditions(LinkConditions.DEFAULT);
  }

  /** Returns whether a fault may have lasted so long that only a rejoin heals the cluster. */
  boolean split() {
    return split;
  }

  void badNetwork() {
    cluster.network().conditions(random.chance(0.4) ? LinkConditions.DEFAULT : conditions(0.4));
  }

  void badLinks() {
    var links = new ArrayList<Runnable>();
    for (int i = random.nextInt(cluster.size()); i >= 0; i--) {
      int from = randomNode();
      int to = randomNode();
      var conditions = conditions(0.9);
      links.add(() -> cluster.network().link(from, to, conditions));
    }
    badLinks.add(() -> links.forEach(Runnable::run), duration());
  }

  private LinkConditions conditions(double worstLoss) {
    var slowest = Duration.ofNanos(random.between(1_000_000, 250_000_000));
    return LinkConditions.DEFAULT
        .withDelay(Duration.ofNanos(random.between(0, 1_000_000)), slowest)
        .withLoss(random.nextDouble() * worstLoss)
        .withDisorder(
            0.1 * random.nextDouble(), 0.2 * random.nextDouble(), 0.05 * random.nextDouble())
        .withCorruption(plan.encrypted() ? 0.05 * random.nextDouble() : 0)
        .withStreams(0.2 * random.nextDouble(), 0.2 * random.nextDouble());
  }

  int randomNode() {
    return random.nextInt(cluster.size());
  }

  Duration duration() {
    return Duration.ofNanos(random.between(100_000_000, MAX_DURATION_NANOS));
  }

  /** Splits the nodes into two random groups for a random time. */
  void partition() {
    var one = new ArrayList<Integer>();
    var other = new ArrayList<Integer>();
    for (int i = 0; i < cluster.size(); i++) {
      (random.nextBoolean() ? one : other).add(i);
    }
    cut(() -> cluster.network().partition(one, other));
  }

  void isolation() {
    int node = randomNode();
    cut(() -> cluster.network().isolate(node));
  }

  void oneWay() {
    int to = randomNode();
    var senders = new ArrayList<Integer>();
    for (int from = 0; from < cluster.size(); from++) {
      if (from != to && random.chance(0.7)) {
        senders.add(from);
      }
    }
    cut(() -> senders.forEach(from -> cluster.network().cut(from, to)));
  }

  private void cut(Runnable links) {
    var time = duration();
    coverage.count(Met.PARTITION);
    split |= time.compareTo(plan.selfHealingLimit()) > 0;
    cuts.add(links, time);
  }

  void pause() {
    var node = cluster.node(randomNode());
    if (node.running() && !node.stopped()) {
      var time = duration();
      split |= time.compareTo(plan.remember()) > 0;
      node.pause(time);
    }
  }

  void block() {
    var node = cluster.node(randomNode());
    if (node.running() && !node.stopped()) {
      var time = duration();
      split |= time.compareTo(plan.remember()) > 0;
      node.block(time);
    }
  }
}
