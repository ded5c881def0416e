package io.memberlist.research.experiment.paper;

/** Published formulas for how fast a gossip message spreads. */
final class Curves {

  private Curves() {}

  /**
   * Returns the seconds until the given share of members has a rumour, according to HashiCorp's
   * convergence simulator. The result is rounded up to whole gossip rounds.
   */
  static double hashiCorp(
      int n, int gossipNodes, double loss, double failed, double interval, double share) {
    double perRound = gossipNodes * (1 - loss) * (1 - failed) / 2;
    double rounds = Math.log((n + 1) / (1 / share - 1)) / perRound;
    return Math.ceil(rounds) * interval;
  }

  /**
   * Returns the protocol periods until the given share of members has a rumour, according to SWIM,
   * which only piggybacks rumours on pings and acks.
   */
  static double swim(int n, double share) {
    return Math.log((n - 1) / (1 / share - 1)) / (2 - 1.0 / n);
  }
}
