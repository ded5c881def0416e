package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Waiting;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.util.List;
import java.util.Set;

/** Selects the pending runs that others may adopt, and finds those that nobody would. */
final class RunsToPassOn {

  /** The most due times in one status. */
  static final int MOST = 1000;

  private final Channel channel;
  private final Line line;
  private final PendingRuns pendingRuns;
  private final RunHistory history;
  private final Candidates candidates;
  private final BlindPeriods blindPeriods;
  private final QuorumGuard quorum;

  RunsToPassOn(Shared shared, Line line, PendingRuns pendingRuns) {
    this.channel = shared.channel();
    this.line = line;
    this.pendingRuns = pendingRuns;
    this.history = shared.history();
    this.candidates = shared.candidates();
    this.blindPeriods = shared.blindPeriods();
    this.quorum = shared.quorum();
  }

  /** Returns what a status tells the others. */
  List<Waiting> waiting() {
    long now = channel.nanoTime();
    return certain().stream()
        .map(time -> new Waiting(time.job, time.due, now - time.since, time.overlapped))
        .toList();
  }

  /** Notes that a status has gone to all. From then on, reporting a skip is up to the adopters. */
  void toldAll() {
    if (candidates.any(this::canAdopt)) {
      certain().forEach(time -> time.passedOn = true);
    }
  }

  /** Returns the pending runs that no instance can have started. Only these are passed on. */
  private List<DueTime> certain() {
    if (!quorum.isConfirmed()
        || candidates.awaitsFirstWord()
        || candidates.any(peer -> peer.overlooksLocal && line.roleOf(peer) == Role.HOLDING)) {
      return List.of();
    }
    return pendingRuns
        .all()
        .filter(
            time ->
                !time.cutOff && !time.leftOut && !time.offSchedule && !blindPeriods.covers(time))
        .filter(time -> history.covering(time.job, time.due) == null)
        .limit(MOST)
        .toList();
  }

  /** Returns the due times that would be lost if this instance stopped now. */
  List<DueTime> unshared() {
    var adopted = candidates.any(this::canAdopt) ? Set.copyOf(certain()) : Set.<DueTime>of();
    return pendingRuns
        .all()
        .filter(time -> !time.passedOn && !time.offSchedule)
        .filter(time -> !adopted.contains(time) && !history.ranElsewhere(time))
        .filter(time -> !candidates.any(peer -> canMakeUpFor(peer, time)))
        .toList();
  }

  /** Returns whether the peer was running when the due time came, and is staying. */
  private boolean canMakeUpFor(Peer peer, DueTime time) {
    return line.isStaying(peer) && peer.upSince - time.since < 0;
  }

  /** Returns whether the peer takes on due times from before its start, and is staying. */
  private boolean canAdopt(Peer peer) {
    var job = line.job();
    return peer.status != null
        && peer.status.adopts()
        && line.isStaying(peer)
        && (job == null || line.hasSameSchedule(peer.status, job));
  }
}
