package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.timing.TimerQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Declares a suspect dead once it has been silent for {@code detection.maxPause}, without waiting
 * for its suspicion to time out. That timeout grows with the cluster, because a refutation has to
 * spread by gossip. Probing the suspect a second time takes equally long at any size.
 */
final class PauseLimit {

  /** Lets a member answer after a pause of exactly the tolerated length. */
  private static final long GRACE_NANOS = Duration.ofMillis(100).toNanos();

  /** So many helpers must report that they cannot reach the member either. */
  private static final int MIN_NACKS = 2;

  private final Prober prober;
  private final ProtocolContext context;
  private final Duration maxPause;
  private final Map<String, TimerQueue.Timer> secondProbes = new HashMap<>();

  PauseLimit(Prober prober) {
    this.prober = prober;
    context = prober.context;
    maxPause = context.config.detectionMaxPause();
  }

  /**
   * Schedules the second probe after a first one has failed. A probe counts only if every helper
   * sent a nack, which shows that this node's own network works.
   */
  void afterProbe(Probe first, long now) {
    var member = first.member();
    if (maxPause.isZero()
        || member == null
        || !first.failedWithNacks(MIN_NACKS)
        || secondProbes.containsKey(member.name())) {
      return;
    }
    long at = first.start + maxPause.toNanos() + GRACE_NANOS - prober.intervalNanos;
    secondProbes.put(
        member.name(),
        prober.task.schedule(
            at - now > 0 ? at : now, then -> probeAgain(member, first.incarnation, then)));
  }

  private void probeAgain(MemberRecord member, int incarnation, long now) {
    secondProbes.remove(member.name());
    if (member.state() == NodeState.SUSPECT && member.incarnation() == incarnation) {
      prober.probeOutOfTurn(member, (second, end) -> afterSecondProbe(second, member, end), now);
    }
  }

  private void afterSecondProbe(Probe second, MemberRecord member, long now) {
    if (second.failedWithNacks(MIN_NACKS)) {
      var text =
          member.name()
              + " has been silent for longer than detection.max-pause ("
              + maxPause.toMillis()
              + " ms)";
      prober.declareDead(member.name(), second.incarnation, "pause", text, now);
    }
  }

  /** Forgets the second probes that have not begun. */
  void cancel() {
    secondProbes.values().forEach(context.timers::cancel);
    secondProbes.clear();
  }
}
