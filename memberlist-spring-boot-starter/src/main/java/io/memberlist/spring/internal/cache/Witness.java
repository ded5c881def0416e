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

  /** The time that a sender gets to deliver an eviction itself, or to refute a suspicion. */
  private static final Duration SILENCE = Duration.ofMillis(500);

  private final Memberlist node;
  private final Channel evictions;
  private final Channel reports;
  private final Senders senders;
  private final long unnoticedNanos;

  /** The members that are suspected or have failed, and since when. */
  private final Map<String, Long> away = new HashMap<>();

  /** The senders that may be gone, and the time from which their evictions are to be reported. */
  private final Map<String, Long> unreported = new HashMap<>();

  private Set<String> alive = Set.of();

  /**
   * Creates a witness.
   *
   * @param evictions the channel on whose thread the witness is used
   * @param unnoticed the longest time for which a member can be out of reach without being
   *     suspected
   */
  Witness(
      Memberlist node, Channel evictions, Channel reports, Senders senders, Duration unnoticed) {
    this.node = node;
    this.evictions = evictions;
    this.reports = reports;
    this.senders = senders;
    this.unnoticedNanos = unnoticed.toNanos();
  }

  void started() {
    away.clear();
    unreported.clear();
    membersChanged();
  }

  void membersChanged() {
    long now = reports.nanoTime();
    var before = alive;
    var doubted = new HashSet<String>();
    alive = new HashSet<>();
    node.members()
        .forEach(each -> (each.state() == NodeState.ALIVE ? alive : doubted).add(each.name()));
    node.missing().forEach(each -> doubted.add(each.name()));
    senders.membersChanged(alive, now);
    var newcomers = others();
    newcomers.removeAll(before);
    newcomers.removeAll(away.keySet());
    if (!newcomers.isEmpty()) {
      // A newcomer may have run for long out of reach, and then lacks the latest eviction too.
      report(senders.latestOfEnded(alive), newcomers);
    }
    away.forEach(
        (name, since) -> {
          if (alive.contains(name)) {
            report(senders.ofEnded(alive, since - unnoticedNanos), List.of(name));
          }
        });
    away.keySet().retainAll(doubted);
    doubted.forEach(name -> away.putIfAbsent(name, now));
    before.stream()
        .filter(name -> !alive.contains(name))
        .forEach(name -> reportIfGone(name, now - unnoticedNanos));
  }

  /** Takes note of an eviction, since a member that has left still evicts while it drains. */
  void heard(String sender, long at) {
    if (!alive.contains(sender)) {
      reportIfGone(sender, at);
    }
  }

  /** Returns since when a member is suspected or has failed, or else the present time. */
  long awaySince(String member) {
    return away.getOrDefault(member, reports.nanoTime());
  }

  /** Reports a sender whose name is still listed, because it has not left or has a successor. */
  void senderStopped(String sender) {
    senders.ended(sender);
    if (alive.contains(sender)) {
      reportIfGone(sender, reports.nanoTime() - unnoticedNanos);
    }
  }

  void senderFailed(String sender) {
    senders.ended(sender);
    report(senders.of(sender, reports.nanoTime() - unnoticedNanos), others());
  }

  private void reportIfGone(String sender, long since) {
    if (senders.ofEnded(sender, alive, since).isEmpty()) {
      return;
    }
    if (!unreported.containsKey(sender)) {
      evictions.schedule(SILENCE, () -> reportSilent(sender));
    }
    unreported.merge(sender, since, Math::min);
  }

  private void reportSilent(String sender) {
    var since = unreported.remove(sender);
    if (since != null) {
      long until = reports.nanoTime() - SILENCE.toNanos();
      var settled =
          senders.ofEnded(sender, alive, since).stream().filter(last -> last.at() <= until);
      report(settled.toList(), others());
      reportIfGone(sender, until + 1);
    }
  }

  private Set<String> others() {
    var others = new HashSet<>(alive);
    others.remove(node.config().name());
    return others;
  }

  private void report(List<Last> lasts, Collection<String> members) {
    for (var last : lasts) {
      if (reports.isRunning()) {
        long age = reports.nanoTime() - last.at();
        reports.send(members, new LastHeard(last.id(), last.cache(), last.sender(), age).encode());
      }
    }
  }
}
