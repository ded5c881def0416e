package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Keeps a newly started instance from taking any duty while it is still trying to join the others,
 * because one of them may hold that duty. The wait is limited, since the others may be gone. It
 * begins again for as long as one of them answers in another key, which proves that it is not.
 */
final class JoinWait {

  /**
   * How much longer the wait lasts if the search has outlasted the settle time. Instances that have
   * waited for the same seed find each other in that time, and so agree on their order.
   */
  private static final long AGREEMENT_NANOS = Duration.ofSeconds(2).toNanos();

  private final CoordinatorSettings settings;
  private final Candidates candidates;

  private volatile BooleanSupplier keptOut = () -> false;
  private boolean outlastedSettleTime;
  private long beganAtUptime;
  private long searchedAt;
  private long heldUntilUptime;
  private volatile boolean holding;
  private volatile long sinceEndNanos = -1;

  JoinWait(CoordinatorSettings settings, Candidates candidates) {
    this.settings = settings;
    this.candidates = candidates;
  }

  /** Resets the state when the node starts. */
  void reset() {
    outlastedSettleTime = false;
    beganAtUptime = 0;
    heldUntilUptime = 0;
  }

  /** Sets what tells whether a seed answers in another key. May be called from any thread. */
  void beginAgainWhile(BooleanSupplier condition) {
    keptOut = condition;
  }

  /** Re-evaluates whether this instance must wait. Call this before updating the roles. */
  void update(long now) {
    boolean searching = settings.searching().getAsBoolean();
    long uptime = candidates.uptimeNanos();
    // A wait that is over stays over, or a newcomer with a wrong key would stop the jobs.
    if (holding && searching && keptOut.getAsBoolean()) {
      beganAtUptime = uptime;
    }
    boolean expired = uptime - beganAtUptime >= CoordinatorSettings.nanos(settings.joinWait());
    searchedAt = searching ? now : searchedAt;
    if (searching && !expired && !outlastedSettleTime && uptime >= settings.settleNanos()) {
      outlastedSettleTime = true;
      Election.LOG.info(
          "{} holds its scheduled jobs back until it has joined the others that its seeds name, but"
              + " for at most {} (join-wait) unless one has another key. Nor does it become the"
              + " coordinator",
          candidates.localName(),
          settings.joinWait());
    }
    if (holding && outlastedSettleTime && searching && expired) {
      Election.LOG.warn(
          "{} has reached no other member within the join-wait of {}, and now runs all jobs itself",
          candidates.localName(),
          settings.joinWait());
    }
    boolean agreeing =
        outlastedSettleTime && now - searchedAt < Math.min(AGREEMENT_NANOS, settings.settleNanos());
    holding = !expired && (searching || agreeing);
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
   * Returns whether the peer may still have been waiting for its join when the given run was queued
   * on this instance.
   */
  boolean mayHaveHeldBack(Peer peer, DueTime time) {
    return time.since - peer.upSince < CoordinatorSettings.nanos(settings.joinWait())
        && time.since - peer.listedAt < 2 * AGREEMENT_NANOS;
  }

  /** Returns whether this instance may take no duty yet. May be called from any thread. */
  boolean isHolding() {
    return holding;
  }
}
