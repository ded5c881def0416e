package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.network.Proxy;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;

/** Adds firewalls and proxies to the other faults, in half of the campaigns. */
final class Middleboxes {

  private static final long LONGEST_NANOS = Duration.ofSeconds(15).toNanos();

  private final SimCluster cluster;
  private final FalseDeaths falseDeaths;
  private final SimRandom random;
  private final boolean used;
  private final TimedFaults firewalls;
  private final TimedFaults stoppedProxies;
  private boolean over;

  Middleboxes(SimCluster cluster, FalseDeaths falseDeaths, SimRandom random) {
    this.cluster = cluster;
    this.falseDeaths = falseDeaths;
    this.random = random;
    used = random.nextBoolean();
    firewalls = new TimedFaults(cluster.clock(), cluster.network()::removeFirewalls);
    stoppedProxies = new TimedFaults(cluster.clock(), this::startProxies);
  }

  /** Whether this campaign has them. They can split a cluster as a partition does. */
  boolean used() {
    return used;
  }

  void begin() {
    if (used) {
      cluster.clock().after(duration(), this::next);
    }
  }

  /** Removes the firewalls and proxies, and adds no more. */
  void end() {
    over = true;
    firewalls.end();
    stoppedProxies.end();
    cluster.nodes().forEach(node -> cluster.network().proxy(node.number(), Proxy.NONE));
  }

  private void next() {
    if (over) {
      return;
    }
    falseDeaths.faultBegins();
    add();
    begin();
  }

  /** Puts a firewall or a restarting proxy in front of a random node. */
  void add() {
    int node = random.nextInt(cluster.size());
    if (random.chance(0.7)) {
      addFirewall(node);
    } else {
      restartProxy(node);
    }
  }

  private void addFirewall(int node) {
    var rule = Firewall.values()[random.nextInt(Firewall.values().length)];
    var scope = FirewallScope.values()[random.nextInt(FirewallScope.values().length)];
    firewalls.add(() -> scope.apply(cluster, node, rule), duration());
  }

  private void restartProxy(int node) {
    stoppedProxies.add(() -> cluster.network().proxy(node, Proxy.DOWN), duration());
  }

  private void startProxies() {
    for (int node = 0; node < cluster.size(); node++) {
      if (cluster.network().proxy(node) == Proxy.DOWN) {
        cluster.network().proxy(node, Proxy.UP);
      }
    }
  }

  private Duration duration() {
    return Duration.ofNanos(random.between(100_000_000, LONGEST_NANOS));
  }
}
