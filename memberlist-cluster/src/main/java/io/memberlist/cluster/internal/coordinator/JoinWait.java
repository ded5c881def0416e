package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;

/**
 * Holds scheduled runs back while a newly started instance is still trying to join the others. The
 * instance can still become the coordinator meanwhile, so that unscheduled coordinator-only work
 * does not wait.
 */
final class JoinWait {

  /**
   * How long scheduled runs stay on hold after joining the cluster if this instance elected itself
   * while it was alone. Others may have done the same, and they need this time to agree on which
   * instance runs each job.
   */
  private static final long AGREEMENT_NANOS = Duration.ofSeconds(2).toNanos();

  private final CoordinatorSettings settings;
  private final Candidates candidates;

  private boolean tookDutiesAlone;
  private long searchedAt;
  private boolean logged;
  private long heldUntilUptime;
  private volatile boolean holding;
  private volatile long sinceEndNanos = -1;

  JoinWait(CoordinatorSettings settings, Candidates candidates) {
    this.settings = settings;
    this.candidates = candidates;
  }

  /** Resets the state when the node starts. */
  void reset() {
    tookDutiesAlone = false;
    logged = false;
    heldUntilUptime = 0;
  }

  /**
   * Re-evaluates whether scheduled runs must wait for this instance to join the cluster. Call this
   * before updating the elections for the jobs and the coordinator role.
   */
  void update(long now) {
    boolean searching = settings.searching().getAsBoolean();
    long uptime = candidates.uptimeNanos();
    boolean expired = uptime >= CoordinatorSettings.nanos(settings.joinWait());
    searchedAt = searching ? now : searchedAt;
    tookDutiesAlone &= now - searchedAt < AGREEMENT_NANOS || candidates.awaitsFirstWord();
    if (holding && logged && searching && expired) {
      Election.LOG.warn(
          "{} has reached no other member within the join-wait of {}, and now runs all jobs itself",
          candidates.localName(),
          settings.joinWait());
    }
    holding = !expired && (searching || tookDutiesAlone);
    heldUntilUptime = holding ? uptime + 1 : heldUntilUptime;
    sinceEndNanos = uptime - Math.max(heldUntilUptime, settings.settleNanos());
  }

  /**
   * Returns the time since both startup delays ended: the wait to join the cluster, and the wait
   * before the first election. It is negative until then. May be called from any thread.
   */
  long nanosSinceEnd() {
    return sinceEndNanos;
  }

  /**
   * Records that this instance has elected itself, for a job or as the coordinator. Does nothing
   * unless scheduled runs are on hold ({@code holding}) and this instance is still searching for
   * peers to join ({@code searchedAt} equals {@code now}).
   *
   * @param withRuns whether it has scheduled runs; if so, a message that they wait is logged once
   */
  void hasDuty(boolean withRuns, long now) {
    if (!holding || now != searchedAt) {
      return;
    }
    tookDutiesAlone = true;
    if (withRuns && !logged) {
      logged = true;
      Election.LOG.info(
          "{} holds its scheduled jobs back until it has joined the others that its seeds name, but"
              + " for at most {} after its start (join-wait)",
          candidates.localName(),
          settings.joinWait());
    }
  }

  /**
   * Returns whether the peer may still have been holding back its scheduled runs when the given run
   * was queued on this instance. A newly started peer can hold them back until shortly after it has
   * joined the cluster, for at most {@code joinWait}.
   */
  boolean mayHaveHeldBack(Peer peer, DueTime time) {
    return time.since - peer.upSince < CoordinatorSettings.nanos(settings.joinWait())
        && time.since - peer.listedAt < 2 * AGREEMENT_NANOS;
  }

  /**
   * Returns whether scheduled runs must wait because this instance is still joining the cluster, or
   * has only just joined. May be called from any thread.
   */
  boolean isHolding() {
    return holding;
  }
}
