package io.memberlist.internal.core;

import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.PeriodicTask;
import io.memberlist.internal.timing.TimerQueue;
import org.jspecify.annotations.Nullable;

/**
 * Whom to probe, and when. One probe at a time; a tick that comes meanwhile is made up for, once.
 */
final class Prober {

  final ProtocolContext context;
  final Membership membership;
  final Broadcasts broadcasts;
  final PeriodicTask task;
  final CrashEvidence crashes;
  final FreezeEvidence freezes;
  final long intervalNanos;
  final long timeoutNanos;
  private final NeighbourWatch neighbours;
  private @Nullable Probe running;
  private @Nullable NodeInfo urgent;
  private boolean tickPending;
  private boolean resting;
  private long nextTick;
  private TimerQueue.@Nullable Timer ticker;

  Prober(ProtocolContext context, Membership membership, Broadcasts broadcasts, PeriodicTask task) {
    this.context = context;
    this.membership = membership;
    this.broadcasts = broadcasts;
    this.task = task;
    crashes = new CrashEvidence(this);
    freezes = new FreezeEvidence(this);
    neighbours = new NeighbourWatch(this);
    intervalNanos = context.config.probeInterval().toNanos();
    timeoutNanos = context.config.probeTimeout().toNanos();
  }

  /** The first tick comes at random, so that nodes are not in step. */
  void start(long now) {
    start(Formulas.randomOffset(context.random, intervalNanos), now);
  }

  private void start(long offset, long now) {
    resting = false;
    if (intervalNanos > 0) {
      nextTick = now + offset;
      ticker = task.schedule(nextTick, this::tick);
    }
  }

  /** Starts over after an error, which may have struck before the next step was scheduled. */
  void restart(long now) {
    drop();
    if (ticker != null) {
      context.timers.cancel(ticker);
    }
    start(intervalNanos, now);
  }

  /** Resumes in the old rhythm once there is work again. */
  void arm(long now) {
    if (resting && hasWork()) {
      scheduleTickAfter(now);
      resting = false;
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
      resting = true;
      return;
    }
    long due = nextTick;
    scheduleTickAfter(now);
    if (running != null && running.overdue(due)) {
      drop();
    }
    if (running == null) {
      probeNext(now);
    } else {
      tickPending = true;
    }
    neighbours.look(now);
  }

  /** The member's process may have ended: it is probed at once, or after the probe in flight. */
  void checkNow(NodeInfo member, long now) {
    if (running == null) {
      probeUrgently(member, now);
    } else if (running.isOf(member)) {
      running.hurry(now);
    } else {
      urgent = member;
    }
  }

  private void probeUrgently(NodeInfo member, long now) {
    var record = context.table.find(member.name());
    if (record != null && probed(record) && record.info().address().equals(member.address())) {
      var probe = new Probe(this, record, this::ended, now);
      running = probe;
      probe.begin();
      probe.hurry(now);
    }
  }

  private void probeNext(long now) {
    var member = next(now);
    if (member != null) {
      running = new Probe(this, member, this::ended, now);
      running.begin();
    }
  }

  /** The next member; between two rounds, which costs no tick, old records are pruned. */
  private @Nullable MemberRecord next(long now) {
    for (int rounds = 0; rounds < 2; rounds++) {
      var next = context.table.nextToProbe(this::probed);
      if (next != null) {
        return next;
      }
      membership.prune(now);
      context.table.beginRound();
    }
    return null;
  }

  private boolean probed(MemberRecord record) {
    return record.isMember() && !context.isLocal(record);
  }

  /** The probe has come to its end. */
  private void ended(long now) {
    running = null;
    var next = urgent;
    urgent = null;
    if (next != null) {
      probeUrgently(next, now);
    }
    if (running == null && tickPending) {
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

  /** The probes in flight end without verdict or health change. */
  void drop() {
    freezes.drop();
    var probe = running;
    if (probe != null) {
      running = null;
      tickPending = false;
      probe.drop();
    }
  }
}
