package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.PeriodicTask;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.Dead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whom to probe, and when. The regular probes run one at a time, and a tick that comes
 * during one is made up for once. {@link NeighbourWatch} and {@link PauseLimit} may start further
 * probes.
 */
final class Prober {

  final ProtocolContext context;
  final Membership membership;
  final Broadcasts broadcasts;
  final PeriodicTask task;
  final PauseLimit pauseLimit;
  final Silence silence;
  final long intervalNanos;
  final long timeoutNanos;
  private final NeighbourWatch neighbours;
  private @Nullable Probe running;
  private final List<Probe> outOfTurn = new ArrayList<>();
  private boolean tickPending;
  private boolean idle;
  private long nextTick;
  private TimerQueue.@Nullable Timer ticker;

  Prober(ProtocolContext context, Membership membership, Broadcasts broadcasts, PeriodicTask task) {
    this.context = context;
    this.membership = membership;
    this.broadcasts = broadcasts;
    this.task = task;
    pauseLimit = new PauseLimit(this);
    silence = new Silence(context);
    neighbours = new NeighbourWatch(this);
    intervalNanos = context.config.probeInterval().toNanos();
    timeoutNanos = context.config.probeTimeout().toNanos();
  }

  /** Schedules the first tick at random, so that nodes are not in step. */
  void start(long now) {
    start(Formulas.randomOffset(context.random, intervalNanos), now);
  }

  private void start(long offset, long now) {
    idle = false;
    if (intervalNanos > 0) {
      nextTick = now + offset;
      ticker = task.schedule(nextTick, this::tick);
    }
  }

  /** Starts over after an error, which may have struck before the next step was scheduled. */
  void restart(long now) {
    cancelProbes();
    if (ticker != null) {
      context.timers.cancel(ticker);
    }
    start(intervalNanos, now);
  }

  /** Resumes the old schedule once there is work again. */
  void arm(long now) {
    if (idle && hasWork()) {
      scheduleTickAfter(now);
      idle = false;
    }
  }

  /** Ticks also prune old records, including that of a node that has left. */
  private boolean hasWork() {
    return context.table.size() > 1 || context.left || running != null;
  }

  private void scheduleTickAfter(long now) {
    nextTick = Formulas.nextTick(nextTick, intervalNanos, now);
    ticker = task.schedule(nextTick, this::tick);
  }

  private void tick(long now) {
    if (!hasWork()) {
      probeNext(now); // finds nobody, but completes the round
      neighbours.update(now);
      idle = true;
      return;
    }
    long due = nextTick;
    scheduleTickAfter(now);
    if (running != null && running.isStuck(due)) {
      cancelProbes();
    }
    if (running == null) {
      probeNext(now);
    } else {
      tickPending = true;
    }
    neighbours.update(now);
  }

  /** Probes a member beside the regular probes, so that neither waits for the other. */
  void probeOutOfTurn(MemberRecord member, Probe.Listener listener, long now) {
    Probe.Listener untrack =
        (probe, end) -> {
          outOfTurn.remove(probe);
          listener.ended(probe, end);
        };
    var probe = new Probe(this, member, untrack, now);
    outOfTurn.add(probe);
    probe.begin();
  }

  /**
   * Declares a suspect dead before its suspicion times out, and returns false if it has refuted.
   * The others are told directly, since one that misses the gossip would have to find out itself.
   */
  boolean declareDead(String name, int incarnation, String rule, String text, long now) {
    if (!membership.endSuspicion(name, incarnation, rule, text, now)) {
      return false;
    }
    task.onSend();
    var verdict = new Dead(incarnation, name, context.localName);
    for (var member : context.table.random(Gossip.MAX_DIRECT_NOTIFICATIONS, this::isAlivePeer)) {
      broadcasts.sendWithoutPiggyback(member.info().address(), member.name(), false, verdict);
    }
    return true;
  }

  private boolean isAlivePeer(MemberRecord member) {
    return member.state() == NodeState.ALIVE && !context.isLocal(member);
  }

  private void probeNext(long now) {
    var member = next(now);
    if (member != null) {
      running = new Probe(this, member, this::onProbeEnded, now);
      running.begin();
    }
  }

  /** Returns the next member. Between two rounds it prunes old records, which costs no tick. */
  private @Nullable MemberRecord next(long now) {
    for (int rounds = 0; rounds < 2; rounds++) {
      var next = context.table.nextToProbe(this::isPeer);
      if (next != null) {
        return next;
      }
      membership.prune(now);
      context.table.beginRound();
    }
    return null;
  }

  private boolean isPeer(MemberRecord record) {
    return record.isMember() && !context.isLocal(record);
  }

  private void onProbeEnded(Probe probe, long now) {
    running = null;
    if (probe.wasAnswered() && !context.left) {
      context.output.probeAnswered();
    }
    pauseLimit.afterProbe(probe, now);
    if (tickPending) {
      tickPending = false;
      task.schedule(
          nextTick - intervalNanos,
          at -> {
            if (running == null) {
              probeNext(at);
            }
          });
    }
  }

  /** Ends all probes and checks in flight, without a verdict or a change of the health score. */
  void cancelProbes() {
    pauseLimit.cancel();
    neighbours.cancelChecks();
    outOfTurn.forEach(Probe::cancel);
    outOfTurn.clear();
    var probe = running;
    if (probe != null) {
      running = null;
      tickPending = false;
      probe.cancel();
    }
  }
}
