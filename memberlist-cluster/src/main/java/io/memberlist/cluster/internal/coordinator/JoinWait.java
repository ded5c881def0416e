package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;

/**
 * Holds scheduled runs back while an instance that has just started is still looking for the
 * others. It takes its duties as usual, so that other calls do not wait.
 */
final class JoinWait {

  /** Instances that have each taken the duties alone need this long to agree on who keeps them. */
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

  /** Begins anew, at a start of the node. */
  void reset() {
    tookDutiesAlone = false;
    logged = false;
    heldUntilUptime = 0;
  }

  /** Decides anew, before any duty does. */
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

  /** Returns the time since both this wait and the settle time ended. Any thread may ask. */
  long nanosSinceEnd() {
    return sinceEndNanos;
  }

  /** Notes that this instance has a duty, and whether any scheduled run depends on that. */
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

  /** Returns whether a peer may have been waiting for this instance when a due time came. */
  boolean mayHaveHeldBack(Peer peer, DueTime time) {
    return time.since - peer.upSince < CoordinatorSettings.nanos(settings.joinWait())
        && time.since - peer.listedAt < 2 * AGREEMENT_NANOS;
  }

  /** Returns whether scheduled runs must wait. May be called from any thread. */
  boolean isHolding() {
    return holding;
  }
}
