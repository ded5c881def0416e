package io.memberlist.simulator.channel;

import io.memberlist.channel.Channel;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;

/** A settled cluster whose first node publishes on a channel that a {@link Ledger} checks. */
final class ChannelCluster {

  private static final String CHANNEL = "prices";

  final SimCluster sim;
  final Ledger ledger;
  final Deployment deployment;
  private Channel publisher;

  ChannelCluster(SimClusterBuilder builder) {
    sim = builder.improved().off();
    ledger = new Ledger(sim, CHANNEL, false);
    deployment = new Deployment(sim, this::open);
    sim.nodes().forEach(deployment::launch);
    sim.awaitConverged(Duration.ofMinutes(1));
    sim.run(Duration.ofSeconds(3));
  }

  static ChannelCluster of(int nodes) {
    return new ChannelCluster(SimCluster.of(1).nodes(nodes));
  }

  private void open(Instance instance) {
    var channel = instance.memberlist().channel(CHANNEL, ledger.handler(instance.machine()));
    if (instance.machine().number() == 0) {
      publisher = channel;
    }
  }

  Channel publisher() {
    return publisher;
  }

  void publish(int count, int size) {
    var from = sim.node(0);
    for (int i = 0; i < count; i++) {
      publisher().send(ledger.message(from, node -> node != from, size));
    }
  }

  /** Publishes, and returns the time until that many receivers have got every message. */
  Duration deliver(int count, int size, int receivers) {
    long expected = ledger.deliveries() + (long) count * receivers;
    publish(count, size);
    return sim.runUntil(() -> ledger.deliveries() >= expected, Duration.ofSeconds(50));
  }

  Duration deliver(int count, int size) {
    return deliver(count, size, sim.size() - 1);
  }

  /** Lets the cluster come to rest, and checks the channel's promise. */
  void check() {
    sim.awaitConverged(Duration.ofMinutes(3));
    sim.run(Duration.ofSeconds(5));
    ledger.checkAtEnd(true);
  }
}
