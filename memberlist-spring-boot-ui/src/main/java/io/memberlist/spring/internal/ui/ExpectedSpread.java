package io.memberlist.spring.internal.ui;

import io.memberlist.Config;

/**
 * Estimates how long a change takes to reach all members. It scales the mean from simulations of
 * each cluster size to the configured gossip settings.
 */
final class ExpectedSpread {

  private static final int[] MEMBERS = {10, 30, 100, 300, 1000, 3000, 10_000};
  private static final int[] MILLIS = {330, 490, 620, 760, 850, 1050, 1120};
  private static final double SIMULATED_INTERVAL_MILLIS = 200;
  private static final double SIMULATED_GOSSIP_NODES = 3;
  private static final int STEP_MILLIS = 100;

  private ExpectedSpread() {}

  /** Returns the estimate rounded up to a tenth of a second, or 0 if gossip is disabled. */
  static long millis(Config config, int members) {
    int row = 0;
    while (row < MEMBERS.length - 1 && MEMBERS[row] < members) {
      row++;
    }
    double interval = config.gossipInterval().toMillis() / SIMULATED_INTERVAL_MILLIS;
    double fanOut =
        Math.log(SIMULATED_GOSSIP_NODES + 1) / Math.log(Math.max(1, config.gossipNodes()) + 1.0);
    return (long) Math.ceil(MILLIS[row] * interval * fanOut / STEP_MILLIS) * STEP_MILLIS;
  }
}
