package io.memberlist.cluster.internal.eviction;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.eviction.CacheMessage.LastHeard;
import io.memberlist.cluster.internal.eviction.Counters.Last;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reports the last evictions of stopped or failed senders to other members, so that they can detect
 * evictions that they have missed. Not thread-safe.
 *
 * <p>Only the first two live instances of an application, by name, send reports, which keeps the
 * traffic linear in the size of the cluster. Each side of a partition has its own reporters.
 */
final class CounterReports {

  private static final int REPORTERS = 2;

  private final Memberlist node;
  private final Channel channel;
  private final EvictionPeers peers;
  private final Counters counters;
  private final Audience instances;
  private final Audience all;
  private List<Node> alive = List.of();

  CounterReports(Memberlist node, Channel channel, EvictionPeers peers, Counters counters) {
    this.node = node;
    this.channel = channel;
    this.peers = peers;
    this.counters = counters;
    this.instances = channel.to(member -> !isLocal(member) && peers.isInstance(member));
    this.all = channel.to(member -> !isLocal(member) && peers.sharesWith(member));
  }

  /**
   * Lets members that have joined or are alive again check whether they missed an eviction: if
   * {@link #isReporterAmong} selects this node, it sends them each cache's last eviction by a
   * departed member. New members are included because they may have been running but unreachable.
   */
  void membersChanged() {
    var before = alive;
    alive = node.members().stream().filter(each -> each.state() == NodeState.ALIVE).toList();
    var arrived = namesOf(alive.stream().filter(m -> !isLocal(m) && peers.sharesWith(m)).toList());
    arrived.removeAll(namesOf(before));
    var stayed = namesOf(alive);
    if (!arrived.isEmpty()
        && isReporterAmong(before.stream().filter(m -> stayed.contains(m.name())).toList())) {
      report(counters.latestOfEnded(), message -> channel.send(arrived, message));
    }
  }

  /**
   * Records that {@code sender} has stopped or failed. If {@link #isReporterAmong} selects this
   * node, also reports the sender's last evictions, so that other members can check whether they
   * missed them.
   */
  void senderEnded(String sender) {
    var lasts = counters.end(sender);
    var remaining = alive.stream().filter(member -> !member.name().equals(sender)).toList();
    if (!lasts.isEmpty() && isReporterAmong(remaining)) {
      report(lasts, node.node(sender).filter(peers::isInstance).isPresent() ? all : instances);
    }
  }

  private boolean isReporterAmong(List<Node> members) {
    return members.stream()
        .filter(peers::isInstance)
        .map(Node::name)
        .sorted()
        .limit(REPORTERS)
        .anyMatch(node.config().name()::equals);
  }

  private void report(Collection<Last> lasts, Audience audience) {
    for (var last : lasts) {
      if (channel.isRunning()) {
        long age = channel.nanoTime() - last.at();
        audience.send(new LastHeard(last.id(), last.cache(), last.sender(), age).encode());
      }
    }
  }

  private boolean isLocal(Node member) {
    return member.name().equals(node.config().name());
  }

  private static Set<String> namesOf(List<Node> members) {
    var names = new HashSet<String>();
    members.forEach(member -> names.add(member.name()));
    return names;
  }
}
