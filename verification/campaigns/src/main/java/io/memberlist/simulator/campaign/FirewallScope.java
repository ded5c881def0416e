package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;

/** Which of a node's links a firewall rule applies to. "Most" is two peers in three. */
enum FirewallScope {
  FROM_ALL(true, false, true),
  FROM_MOST(true, false, false),
  TO_ALL(false, true, true),
  TO_MOST(false, true, false),
  WITH_ALL(true, true, true),
  WITH_MOST(true, true, false);

  private final boolean inbound;
  private final boolean outbound;
  private final boolean allPeers;

  FirewallScope(boolean inbound, boolean outbound, boolean allPeers) {
    this.inbound = inbound;
    this.outbound = outbound;
    this.allPeers = allPeers;
  }

  void apply(SimCluster cluster, int node, Firewall rule) {
    for (int peer = 0; peer < cluster.size(); peer++) {
      if (peer != node && (allPeers || peer % 3 != 1)) {
        if (inbound) {
          cluster.network().firewall(peer, node, rule);
        }
        if (outbound) {
          cluster.network().firewall(node, peer, rule);
        }
      }
    }
  }
}
