package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.timing.TimerQueue;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a suspect is frozen or gone without waiting for its suspicion to time out
 * ({@code detection.crashEvidence}). That timeout grows with the cluster, because a refutation has
 * to spread by gossip. Probing the suspect a second time takes equally long at any size.
 */
final class FreezeEvidence {

  /** The pause that every member survives. It is the shortest suspicion of the LAN preset. */
  private static final long PAUSE = Duration.ofSeconds(4).toNanos();

  /** Time for a member to answer after a pause of exactly that length. */
  private static final long GRACE = Duration.ofMillis(100).toNanos();

  /** Helpers that must report that they cannot reach the member either. */
  private static final int WITNESSES = 2;

  private final Prober prober;
  private final ProtocolContext context;
  private final boolean enabled;
  private TimerQueue.@Nullable Timer timer;
  private @Nullable Probe second;

  FreezeEvidence(Prober prober) {
    this.prober = prober;
    context = prober.context;
    // whoever configures longer suspicions wants members to survive longer pauses
    long shortestSuspicion =
        context.config.suspicionMult() * context.config.probeInterval().toNanos();
    enabled = context.config.detection().crashEvidence() && shortestSuspicion <= PAUSE;
  }

  /**
   * A probe got no ack. It counts only if every helper sent a nack, which shows that this node's
   * own network works. One member is followed up at a time.
   */
  void unanswered(Probe probe, MemberRecord member, long now) {
    if (!enabled
        || !probe.witnessedBy(WITNESSES)
        || context.table.numMembers() > CrashEvidence.MAX_DIRECT_NOTIFICATIONS) {
      return;
    }
    if (probe == second) {
      prober.crashes.crashed(member.name(), probe.incarnation, "no ack for 4 seconds", now);
    } else if (timer == null && second == null) {
      long at = probe.start + PAUSE + GRACE - prober.intervalNanos;
      timer =
          prober.task.schedule(
              at - now > 0 ? at : now, then -> probeAgain(member, probe.incarnation, then));
    }
  }

  /** This probe runs beside the regular ones, so that it neither delays them nor waits for them. */
  private void probeAgain(MemberRecord member, int incarnation, long now) {
    timer = null;
    if (member.state() == NodeState.SUSPECT && member.incarnation() == incarnation) {
      second = new Probe(prober, member, ended -> second = null, now);
      second.begin();
    }
  }

  /** Gives up without a verdict. */
  void drop() {
    if (timer != null) {
      context.timers.cancel(timer);
      timer = null;
    }
    if (second != null) {
      second.drop();
      second = null;
    }
  }
}
