package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Waiting;
import io.memberlist.cluster.internal.coordinator.DutyId.OfJob;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.util.List;
import java.util.Set;

/**
 * Selects the pending runs to offer to peers, so that they can run them instead, and finds the runs
 * that would be lost if this instance stopped.
 */
final class RunsToPassOn {

  /** The maximum number of pending scheduled runs offered to peers in one status message. */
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

  /**
   * Returns the pending runs to include in this instance's status message, so that peers can take
   * them over.
   */
  List<Waiting> waiting() {
    long now = channel.nanoTime();
    return certain().stream()
        .map(time -> new Waiting(time.job, time.due, now - time.since, time.overlapped))
        .toList();
  }

  /**
   * Marks the pending runs that were just sent to all peers as passed on, if any peer can take them
   * over. When this instance stops, it need not log the marked runs as skipped: the peer logs any
   * that never start.
   */
  void toldAll() {
    if (candidates.any(this::canAdopt)) {
      certain().forEach(time -> time.passedOn = true);
    }
  }

  /**
   * Returns the pending runs that no instance can have started. Only these are offered to peers, so
   * that none runs twice.
   */
  private List<DueTime> certain() {
    if (!quorum.isConfirmed()
        || candidates.awaitsFirstWord()
        || candidates.any(peer -> peer.overlooksLocal && line.roleOf(peer) == Role.HOLDING)) {
      return List.of();
    }
    return pendingRuns
        .all()
        .filter(time ->
            !time.cutOff && !time.leftOut && !time.offSchedule && !blindPeriods.covers(time))
        .filter(time -> history.covering(time.job, time.due) == null)
        .limit(MOST)
        .toList();
  }

  /**
   * Returns the pending scheduled runs that no peer would take over if this instance stopped now.
   */
  List<DueTime> unshared() {
    var adopted = candidates.any(this::canAdopt) ? Set.copyOf(certain()) : Set.<DueTime>of();
    return pendingRuns
        .all()
        .filter(time -> !time.passedOn && !time.offSchedule)
        .filter(time -> !adopted.contains(time) && !history.ranElsewhere(time))
        .filter(time -> !candidates.any(peer -> canMakeUpFor(peer, time)))
        .toList();
  }

  /**
   * Returns whether the peer can catch up on the run by itself: it was already up when the run
   * became due, and it remains a candidate to run the job.
   */
  private boolean canMakeUpFor(Peer peer, DueTime time) {
    return line.isStaying(peer) && peer.upSince - time.since < 0;
  }

  /**
   * Returns whether the peer can take over scheduled runs that were due before it started: it
   * supports that, remains a candidate to run the job, and has the same schedule.
   */
  private boolean canAdopt(Peer peer) {
    return peer.status != null
        && peer.status.adopts()
        && line.isStaying(peer)
        && (!(line.duty() instanceof OfJob(var job)) || line.hasSameSchedule(peer.status, job));
  }
}
