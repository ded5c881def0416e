package io.memberlist.spring.internal.cache;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.spring.internal.cache.CacheMessage.LastHeard;
import io.memberlist.spring.internal.cache.Senders.Last;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells other members the last evictions that this node has of senders that are gone. A member that
 * was out of a sender's reach until its end cannot know by itself that it has missed any.
 *
 * <p>The reports have a channel of their own, whose gaps mean nothing: a report that a cut has
 * outlasted is repeated when the member returns. Not thread-safe.
 */
final class Witness {

  private final Memberlist node;
  private final Channel reports;
  private final Senders senders;
  private final long unnoticedNanos;

  /** The members that are suspected or have failed, and since when. */
  private final Map<String, Long> away = new HashMap<>();

  private Set<String> alive = Set.of();

  /** Takes the longest time for which a member can be out of reach without being suspected. */
  Witness(Memberlist node, Channel reports, Senders senders, Duration unnoticed) {
    this.node = node;
    this.reports = reports;
    this.senders = senders;
    this.unnoticedNanos = unnoticed.toNanos();
  }

  void started() {
    away.clear();
    membersChanged();
  }

  void membersChanged() {
    long now = reports.nanoTime();
    var doubted = new HashSet<String>();
    alive = new HashSet<>();
    node.members()
        .forEach(each -> (each.state() == NodeState.ALIVE ? alive : doubted).add(each.name()));
    var members = new HashSet<>(alive);
    members.addAll(doubted);
    node.missing().forEach(each -> doubted.add(each.name()));
    senders.membersChanged(alive, now);
    away.forEach(
        (name, since) -> {
          if (alive.contains(name)) {
            report(senders.ofEnded(members, since - unnoticedNanos), List.of(name));
          }
        });
    away.keySet().retainAll(doubted);
    doubted.forEach(name -> away.putIfAbsent(name, now));
  }

  void senderFailed(String sender) {
    var others = new HashSet<>(alive);
    others.remove(node.config().name());
    report(senders.of(sender, reports.nanoTime() - unnoticedNanos), others);
  }

  private void report(List<Last> evictions, Collection<String> members) {
    for (var last : evictions) {
      if (reports.isRunning()) {
        long age = reports.nanoTime() - last.at();
        reports.send(members, new LastHeard(last.id(), last.cache(), last.sender(), age).encode());
      }
    }
  }
}
