package io.memberlist.sample.demo;

import java.time.Duration;

/** Holds one node's simulated network faults. The same link is reused when the node restarts. */
final class DemoLink {

  /**
   * The delay and packet loss of a slow node.
   *
   * @param delay the delay of incoming packets and of new connections
   * @param loss the fraction of incoming packets that are dropped, 0 to 0.9
   */
  record Slowness(Duration delay, double loss) {
    static final Slowness NONE = new Slowness(Duration.ZERO, 0);
  }

  private final DemoNetwork network;
  private final Gate gate = new Gate();
  private volatile Slowness slowness = Slowness.NONE;
  private volatile Runnable sever = () -> {};

  DemoLink(DemoNetwork network) {
    this.network = network;
  }

  DemoNetwork network() {
    return network;
  }

  Gate gate() {
    return gate;
  }

  Slowness slowness() {
    return slowness;
  }

  void slow(Slowness how) {
    slowness = how;
  }

  /** Registers the action that closes the node's current transport. */
  void onSever(Runnable action) {
    sever = action;
  }

  /** Closes the node's sockets without notifying the node. */
  void sever() {
    sever.run();
  }
}
