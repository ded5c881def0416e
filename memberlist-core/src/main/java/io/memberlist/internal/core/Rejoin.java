package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.TimerQueue;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tries seeds and lost members again, so that a partition of any length heals. */
final class Rejoin {

  private static final double JITTER = 0.1;

  /** How many lost members are pinged at a time. */
  private static final int MOST_CALLED = 128;

  /** When one lost member returns, the others are pinged twice, in case a packet is dropped. */
  private static final int CALLS = 2;

  /** Part of the interval from one call to the next; gossip has the news everywhere by then. */
  private static final double CALL_AFTER = 0.2;

  /**
   * A member that failed.
   *
   * @param node as it was last known
   * @param asked whether it has been asked for its state since
   */
  private record Lost(PeerAddress peer, Node node, long since, boolean asked) {}

  private final ProtocolContext context;
  private final Broadcasts broadcasts;
  private final PushPullScheduler pushPulls;
  private final boolean enabled;
  private final long intervalNanos;
  private final Map<String, Lost> lost = new LinkedHashMap<>();

  /** Twice the members there were at most: a small side of a partition has to know all others. */
  private int mostRemembered = 64;

  private int callsLeft;
  private int calls;
  private int lastAnswered;
  private TimerQueue.@Nullable Timer timer;
  private long streamId;
  private boolean resting;
  private long restingSince;

  Rejoin(ProtocolContext context, Broadcasts broadcasts, PushPullScheduler pushPulls) {
    this.context = context;
    this.broadcasts = broadcasts;
    this.pushPulls = pushPulls;
    enabled = context.config.rejoin().enabled();
    intervalNanos = context.config.rejoin().interval().toNanos();
  }

  /** Nodes that start together have their rounds at different times. */
  void start(long now) {
    if (enabled) {
      long offset = Formulas.randomOffset(context.random, intervalNanos);
      timer = context.timers.schedule(now + intervalNanos / 2 + offset, this::round);
    }
  }

  /** Starts over after an error, which may have struck before the next step was scheduled. */
  void restart(long now) {
    context.acks.abandonStream(streamId);
    callsLeft = 0;
    if (timer != null && !resting) {
      context.timers.cancel(timer);
      start(now);
    }
  }

  /** Resumes the rounds once there is somebody to look for. */
  void arm(long now) {
    if (resting && hasWork()) {
      timer =
          context.timers.schedule(Formulas.nextTick(restingSince, intervalNanos, now), this::round);
      resting = false;
    }
  }

  private boolean hasWork() {
    return !context.left && (!lost.isEmpty() || context.hooks.mayHaveSeeds());
  }

  private long interval() {
    double factor = 1 - JITTER + 2 * JITTER * context.random.nextDouble();
    return (long) (intervalNanos * factor);
  }

  /** Remembers a member beyond pruning. */
  void died(MemberRecord record, long now) {
    if (!enabled) {
      return;
    }
    lost.remove(record.name());
    lost.put(
        record.name(), new Lost(record.peer(), record.toNode(context.hooks::instant), now, false));
    context.table.markChanged();
    mostRemembered = Math.max(mostRemembered, 2 * context.table.numMembers());
    for (Iterator<String> oldest = lost.keySet().iterator(); lost.size() > mostRemembered; ) {
      oldest.next();
      oldest.remove();
    }
  }

  /** It is alive again: perhaps a partition has ended, and more are back. */
  void revived(String name, long now) {
    if (forget(name)) {
      if (callsLeft == 0) {
        scheduleCall(now);
      }
      callsLeft = CALLS;
    }
  }

  private void scheduleCall(long now) {
    context.timers.schedule(now + (long) (CALL_AFTER * interval()), this::callLost);
  }

  /**
   * A member that gossip has given up pings: it is back, or was never away, and takes this node for
   * alive. They hold a push/pull at once, but only once until it is lost anew, as perhaps nothing
   * gets through to it.
   */
  void pingedBy(String name, long now) {
    var entry = lost.get(name);
    if (entry != null && !entry.asked && givenUp(entry, now) && !context.left) {
      lost.put(name, new Lost(entry.peer, entry.node, entry.since, true));
      pushPulls.pushPull(entry.peer, (result, end) -> {});
    }
  }

  /** Whether the member has been dead for so long that it gets no more gossip. */
  private boolean givenUp(Lost entry, long now) {
    return now - entry.since > context.config.gossipToTheDeadTime().toNanos();
  }

  /** Stops looking for a lost member; false if it was not remembered. */
  boolean forget(String name) {
    boolean known = lost.remove(name) != null;
    if (known) {
      context.table.markChanged();
    }
    return known;
  }

  /** The lost members, the longest missing first; null if none are remembered here. */
  @Nullable List<Node> missing() {
    return enabled ? lost.values().stream().map(Lost::node).toList() : null;
  }

  private void round(long now) {
    long next = now + interval(); // however long the peers take
    if (!hasWork()) {
      resting = true;
      restingSince = now;
      return;
    }
    long forgetNanos = context.config.rejoin().forgetAfter().toNanos();
    if (lost.values().removeIf(entry -> now - entry.since > forgetNanos)) {
      context.table.markChanged();
    }
    streamId =
        context.acks.beginStream(
            (result, end) ->
                timer = context.timers.schedule(next - end > 0 ? next : end, this::round));
    var sought = sought();
    if (sought.isEmpty()
        || context.random.nextDouble() * context.table.numMembers() >= sought.size()) {
      context.output.startRejoin(streamId, null, "");
    } else {
      var peer = sought.get(context.random.nextInt(sought.size())).peer;
      context.output.startRejoin(streamId, peer.address(), peer.name());
    }
  }

  /** The lost, without those whose address another member has now, as of a replaced container. */
  private List<Lost> sought() {
    var sought = new ArrayList<>(lost.values());
    sought.removeIf(
        entry -> context.table.otherMemberAt(entry.peer.address(), entry.peer.name()) != null);
    return sought;
  }

  /**
   * Pings some of the lost. After a partition a rumour in every thousand misses somebody, who would
   * go on taking a member for dead that all others have back.
   */
  private void callLost(long now) {
    callsLeft--;
    if (callsLeft > 0) {
      scheduleCall(now);
    }
    if (context.left) {
      return;
    }
    int call = ++calls;
    long deadline = now + context.config.probeTimeout().toNanos();
    var entries = sought();
    for (int called = 0; called < MOST_CALLED && !entries.isEmpty(); called++) {
      var peer = entries.remove(context.random.nextInt(entries.size())).peer;
      int seqNo = context.acks.next();
      context.acks.await(seqNo, deadline, (ack, received, then) -> answered(call, peer, then));
      broadcasts.bare(peer.address(), peer.name(), false, context.ping(seqNo, peer.name()));
    }
  }

  /** One of those called knows all that this node has missed, so only the first is asked. */
  private void answered(int call, PeerAddress peer, long now) {
    var entry = lost.get(peer.name());
    if (lastAnswered < call && entry != null && givenUp(entry, now) && !context.left) {
      lastAnswered = call;
      pushPulls.pushPull(entry.peer, (result, end) -> {});
    }
  }
}
