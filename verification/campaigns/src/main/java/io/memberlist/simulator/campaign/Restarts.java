package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/** Starts nodes as an application would, retrying the join until a peer is reached. */
final class Restarts {

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(10);

  private final SimCluster cluster;
  private final SimRandom random;
  private boolean restarted;

  Restarts(SimCluster cluster, SimRandom random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Starts a node again, if it is not running. */
  void restart(SimNode node, boolean move, boolean usesSavedPeers) {
    if (node.running()) {
      return;
    }
    if (move) {
      node.move(cluster.newAddress());
    }
    restarted = true;
    start(node, usesSavedPeers ? node.memory() : List.of());
  }

  /** Returns whether any node was restarted. It may have joined only peers that are cut off too. */
  boolean restarted() {
    return restarted;
  }

  /** Starts a node, which joins through its saved peers and two random nodes. */
  void start(SimNode node, Collection<String> savedPeers) {
    if (node.config().delegate() instanceof Application application) {
      application.onStart();
    }
    node.start();
    joinUntilReached(node, node.lives(), savedPeers);
  }

  /** Retries the join after 1 to 2 s until another node is reached. */
  void joinUntilReached(SimNode node, int startCount, Collection<String> savedPeers) {
    if (!node.running()
        || node.lives() != startCount
        || node.state().hasLeft()
        || cluster.size() == 1) {
      return;
    }
    var seeds = new LinkedHashSet<>(savedPeers);
    seeds.add(randomPeer(node));
    seeds.add(randomPeer(node));
    node.join(
        seeds,
        JOIN_TIMEOUT,
        result -> {
          if (result.others() == 0) {
            var pause = Duration.ofNanos(1_000_000_000L + random.nextLong(1_000_000_000L));
            cluster.clock().after(pause, () -> joinUntilReached(node, startCount, savedPeers));
          }
        });
  }

  private String randomPeer(SimNode node) {
    int number = random.nextInt(cluster.size() - 1);
    return cluster.node(number >= node.number() ? number + 1 : number).hostName();
  }
}
