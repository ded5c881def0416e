package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.check.Coverage;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.List;

/** Injects random faults. Each one ends by itself, or at the latest with {@link #end}. */
final class CampaignFaults {

  private final SimCluster cluster;
  private final Outages outages;
  private final Restarts restarts;
  private final FalseDeaths falseDeaths;
  private final SimRandom random;
  private final List<Runnable> faults;
  private boolean ended;

  CampaignFaults(
      SimCluster cluster,
      CampaignPlan plan,
      Coverage coverage,
      Restarts restarts,
      FalseDeaths falseDeaths,
      SimRandom random) {
    this.cluster = cluster;
    outages = new Outages(cluster, plan, coverage, random);
    this.restarts = restarts;
    this.falseDeaths = falseDeaths;
    this.random = random;
    faults =
        List.of(
            outages::badNetwork,
            outages::badLinks,
            outages::partition,
            outages::isolation,
            outages::oneWay,
            outages::pause,
            outages::block,
            this::crash,
            this::leave,
            this::update);
  }

  /** Schedules the next fault. */
  void begin() {
    cluster.clock().after(Duration.ofNanos(random.between(0, 5_000_000_000L)), this::next);
  }

  private void next() {
    if (!ended) {
      falseDeaths.faultBegins();
      faults.get(random.nextInt(faults.size())).run();
      begin();
    }
  }

  /** Repairs the network and stops injecting faults. Stalled processes resume on their schedule. */
  void end() {
    ended = true;
    outages.end();
  }

  /** Returns whether a fault may have lasted so long that only a rejoin heals the cluster. */
  boolean split() {
    return outages.split();
  }

  private void crash() {
    var node = cluster.node(outages.randomNode());
    if (!node.running()) {
      return;
    }
    if (random.nextBoolean()) {
      node.kill();
    } else {
      node.powerOff();
    }
    maybeRestart(node);
  }

  private void maybeRestart(SimNode node) {
    if (random.chance(0.8)) {
      boolean move = random.chance(0.3);
      boolean usesSavedPeers = random.nextBoolean();
      cluster.clock().after(outages.duration(), () -> restarts.restart(node, move, usesSavedPeers));
    }
  }

  private void leave() {
    var node = cluster.node(outages.randomNode());
    if (!node.running() || node.stopped() || node.state().hasLeft()) {
      return;
    }
    node.leave();
    int startCount = node.lives();
    cluster
        .clock()
        .after(
            Duration.ofNanos(random.between(0, 5_000_000_000L)),
            () -> {
              if (node.running() && node.lives() == startCount) {
                node.kill();
                maybeRestart(node);
              }
            });
  }

  private void update() {
    var node = cluster.node(outages.randomNode());
    if (node.running() && !node.stopped() && !node.state().hasLeft()) {
      node.updateNode();
    }
  }
}
