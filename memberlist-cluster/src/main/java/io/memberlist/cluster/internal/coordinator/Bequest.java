package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.Message.Waiting;
import io.memberlist.cluster.internal.standing.Standing;
import java.util.List;
import java.util.Set;

/** Selects the waiting due times that others may inherit, and finds those that nobody would. */
final class Bequest {

  /** The most due times in one status. */
  private static final int MOST = 1000;

  private final Channel channel;
  private final Backlog backlog;
  private final Ledger ledger;
  private final Peers peers;
  private final Doubt doubt;
  private final Standing standing;

  Bequest(
      Channel channel,
      Backlog backlog,
      Ledger ledger,
      Peers peers,
      Doubt doubt,
      Standing standing) {
    this.channel = channel;
    this.backlog = backlog;
    this.ledger = ledger;
    this.peers = peers;
    this.doubt = doubt;
    this.standing = standing;
  }

  /** Returns what a status tells the others. */
  List<Waiting> waiting() {
    long now = channel.nanoTime();
    return certain().stream()
        .map(time -> new Waiting(time.job, time.due, now - time.since, time.overlapped))
        .toList();
  }

  /** Notes that a status has gone to all. From then on, reporting a skip is up to the heirs. */
  void toldAll() {
    if (peers.any(Peer::isHeir)) {
      certain().forEach(time -> time.bequeathed = true);
    }
  }

  /** An heir does not inherit the doubts, so it gets only what has certainly not run. */
  private List<DueTime> certain() {
    if (!standing.isConfirmed()
        || peers.awaitsFirstWord()
        || peers.any(peer -> peer.overlooksLocal && peer.role() == Role.HOLDING)) {
      return List.of();
    }
    return backlog
        .all()
        .filter(time -> !time.cutOff && !time.leftOut && !doubt.covers(time))
        .filter(time -> ledger.covering(time.job, time.due) == null)
        .limit(MOST)
        .toList();
  }

  /** Returns the due times that would be lost if this instance stopped now. */
  List<DueTime> unshared() {
    var inherited = peers.any(Peer::isHeir) ? Set.copyOf(certain()) : Set.<DueTime>of();
    return backlog
        .all()
        .filter(time -> !time.bequeathed && !inherited.contains(time) && !ledger.ranElsewhere(time))
        .filter(time -> !peers.any(peer -> peer.canMakeUpFor(time)))
        .toList();
  }
}
