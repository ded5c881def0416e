package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.TimerQueue;
import org.jspecify.annotations.Nullable;

/**
 * Schedules periodic push/pulls with random members, less often in large clusters. It also repeats
 * the push/pull of a join a little later, for what the seed did not yet know when many nodes joined
 * at once.
 */
final class PushPullScheduler {

  private static final long SECOND = 1_000_000_000;

  /** Spreads the second push/pulls of a mass start, so that they do not overload the seed. */
  private static final long SPREAD_NANOS_PER_NODE = SECOND / 400;

  private final ProtocolContext context;
  private final MemberTable table;
  private final long intervalNanos;
  private TimerQueue.@Nullable Timer timer;
  private long streamId;
  private boolean idle;
  private long idleSince;

  PushPullScheduler(ProtocolContext context) {
    this.context = context;
    this.table = context.table;
    this.intervalNanos = context.config.pushPullInterval().toNanos();
  }

  /**
   * Lets a simulation begin as if the cluster had run for long: the first push/pull comes at any
   * moment of the interval for the present size.
   */
  void warmStart(long now) {
    long interval = Formulas.pushPullInterval(intervalNanos, table.size());
    if (timer != null && interval > intervalNanos) {
      context.timers.cancel(timer);
      timer =
          context.timers.schedule(now + Formulas.randomOffset(context.random, interval), this::run);
    }
  }

  /** Begins the first interval after a random delay, so that nodes are not in step. */
  void start(long now) {
    if (intervalNanos > 0) {
      long offset = Formulas.randomOffset(context.random, intervalNanos);
      timer = context.timers.schedule(now + offset, this::schedule);
    }
  }

  /** Starts over after an error, which may have struck before the next step was scheduled. */
  void restart(long now) {
    context.acks.abandonStream(streamId);
    if (timer != null && !idle) {
      context.timers.cancel(timer);
      schedule(now);
    }
  }

  /** Resumes the old schedule once the node is no longer alone. */
  void arm(long now) {
    if (idle && table.size() > 1) {
      timer = context.timers.schedule(Formulas.nextTick(idleSince, intervalNanos, now), this::run);
      idle = false;
    }
  }

  /** Schedules the second push/pull after a successful join. */
  void onJoined(PeerAddress peer, long now) {
    if (context.config.join().resync()) {
      long spread = Math.max(SECOND, table.size() * SPREAD_NANOS_PER_NODE);
      context.timers.schedule(
          now + SECOND + context.random.nextLong(spread + 1), at -> pushPull(peer, (r, end) -> {}));
    }
  }

  /** Schedules a push/pull one interval from now. The next interval begins when it has ended. */
  private void schedule(long now) {
    long interval = Formulas.pushPullInterval(intervalNanos, table.size());
    timer = context.timers.schedule(now + interval, this::run);
  }

  private void run(long now) {
    var peer = randomPeer();
    if (table.size() <= 1) {
      idle = true;
      idleSince = now;
    } else if (peer == null) {
      schedule(now);
    } else {
      streamId = pushPull(peer, (result, end) -> schedule(end));
    }
  }

  /** Starts a push/pull and returns its number. */
  long pushPull(PeerAddress peer, AckHandlers.StreamHandler handler) {
    long id = context.acks.registerStream(handler);
    context.output.startPushPull(id, peer.address(), peer.name());
    return id;
  }

  /**
   * Returns a random alive peer, or null if there is none or the sampling missed the few there are.
   */
  private @Nullable PeerAddress randomPeer() {
    var chosen = table.random(1, this::isAlivePeer);
    return chosen.isEmpty() ? null : chosen.getFirst().peer();
  }

  /** Returns a random alive peer, and null only if there really is none. */
  @Nullable PeerAddress anyPeer() {
    var peer = randomPeer();
    return peer != null
        ? peer
        : table.records().stream()
            .filter(this::isAlivePeer)
            .findFirst()
            .map(MemberRecord::peer)
            .orElse(null);
  }

  private boolean isAlivePeer(MemberRecord member) {
    return member.state() == NodeState.ALIVE && !context.isLocal(member);
  }
}
