package io.memberlist.simulator.node;

import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.List;

/** Simulates an application that retries its join after 1 to 2 s while no seed can be reached. */
final class SimRetryingJoin {

  private static final long PAUSE_NANOS = 1_000_000_000;
  private static final long FIRST_RANDOM_STREAM = -1;

  private final SimNode node;
  private final World world;
  private final List<String> seeds;
  private final int startCount;
  private final SimRandom jitter;

  SimRetryingJoin(SimNode node, World world, List<String> seeds) {
    this.node = node;
    this.world = world;
    this.seeds = seeds;
    startCount = node.lives();
    jitter = new SimRandom(world.seed(), FIRST_RANDOM_STREAM - node.number());
  }

  /** Joins, and retries until a seed is reached or the node's process exits. */
  void attempt() {
    node.join(
        seeds,
        SimNode.JOIN_LIMIT,
        result -> {
          if (result.reached() == 0) {
            var pause = Duration.ofNanos(PAUSE_NANOS + jitter.nextLong(PAUSE_NANOS));
            world.clock().after(pause, this::retry);
          }
        });
  }

  private void retry() {
    if (node.running() && node.lives() == startCount) {
      attempt();
    }
  }
}
