package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides when seeds and lost members are contacted again, so that a partition of any length heals.
 * The address of a lost member may belong to another cluster by now, so no state goes there before
 * the member's name has been heard from it.
 */
final class Rejoin {

  private static final double JITTER = 0.1;

  /** The most lost members that one sweep pings. */
  private static final int MAX_PINGS_PER_SWEEP = 128;

  /** When one lost member returns, the others are pinged twice, in case a packet is dropped. */
  private static final int SWEEPS = 2;

  /** The delay before a sweep, as a fraction of the interval. Gossip has settled by then. */
  private static final double SWEEP_DELAY = 0.2;

  /**
   * A member that failed.
   *
   * @param node the member as it was last known
   * @param contacted whether a ping from it has led to a push/pull since it failed
   */
  private record Lost(PeerAddress peer, Node node, long since, boolean contacted) {}

  private final ProtocolContext context;
  private final Broadcasts broadcasts;
  private final PushPullScheduler pushPulls;
  private final boolean enabled;
  private final long intervalNanos;
  private final Map<String, Lost> lost = new LinkedHashMap<>();

  /** Grows to twice the peak member count: the small side of a partition must know all others. */
  private int maxLost = 64;

  /** Limits {@link #pingedByStranger}, because a monitor may ping a lone node for ever. */
  private int inquiriesLeft = 5;

  private int sweepsLeft;
  private int sweeps;
  private int lastAckedSweep;
  private TimerQueue.@Nullable Timer timer;
  private long streamId;
  private boolean idle;
  private long idleSince;
  private boolean joiningAccuser;

  Rejoin(ProtocolContext context, Broadcasts broadcasts, PushPullScheduler pushPulls) {
    this.context = context;
    this.broadcasts = broadcasts;
    this.pushPulls = pushPulls;
    enabled = context.config.rejoin().enabled();
    intervalNanos = context.config.rejoin().interval().toNanos();
  }

  /** Schedules the first round at random, so that nodes that start together are not in step. */
  void start(long now) {
    if (enabled) {
      long offset = Formulas.randomOffset(context.random, intervalNanos);
      timer = context.timers.schedule(now + intervalNanos / 2 + offset, this::round);
    }
  }

  /** Starts over after an error, which may have struck before the next step was scheduled. */
  void restart(long now) {
    context.acks.abandonStream(streamId);
    sweepsLeft = 0;
    joiningAccuser = false;
    if (timer != null && !idle) {
      context.timers.cancel(timer);
      start(now);
    }
  }

  /** Resumes the rounds once there is a seed or a lost member to look for. */
  void arm(long now) {
    if (idle && hasWork()) {
      timer =
          context.timers.schedule(Formulas.nextTick(idleSince, intervalNanos, now), this::round);
      idle = false;
    }
  }

  private boolean hasWork() {
    return !context.left && (!lost.isEmpty() || context.hooks.mayHaveSeeds());
  }

  private long jitteredInterval() {
    double factor = 1 - JITTER + 2 * JITTER * context.random.nextDouble();
    return (long) (intervalNanos * factor);
  }

  /** Remembers a failed member for longer than the member table does. */
  void died(MemberRecord record, long now) {
    if (!enabled) {
      return;
    }
    lost.remove(record.name());
    lost.put(
        record.name(), new Lost(record.peer(), record.toNode(context.hooks::instant), now, false));
    context.table.markChanged();
    maxLost = Math.max(maxLost, 2 * context.table.numMembers());
    for (Iterator<String> oldest = lost.keySet().iterator(); lost.size() > maxLost; ) {
      oldest.next();
      oldest.remove();
    }
  }

  /** A member is alive again. If it was lost, a partition may have ended, and more may be back. */
  void revived(String name, long now) {
    if (forget(name)) {
      if (sweepsLeft == 0) {
        scheduleSweep(now);
      }
      sweepsLeft = SWEEPS;
    }
  }

  private void scheduleSweep(long now) {
    context.timers.schedule(now + (long) (SWEEP_DELAY * jitteredInterval()), this::sweep);
  }

  /**
   * Starts a push/pull with a lost member that pings this node from its old address. That happens
   * once for each failure, because the link may work in one direction only.
   */
  void pingedBy(Ping ping, long now) {
    var entry = lost.get(ping.sourceNode());
    if (entry == null || entry.contacted || !beyondGossip(entry, now) || context.left) {
      return;
    }
    var source = ping.source();
    if (context.isLocal(ping.node())
        && source != null
        && source.sameEndpoint(entry.peer.address())) {
      lost.put(ping.sourceNode(), new Lost(entry.peer, entry.node, entry.since, true));
      pushPulls.pushPull(entry.peer, (result, end) -> {});
    }
  }

  /**
   * Joins the sender of an accusation against this node, if this node knows nobody. It was then
   * restarted before the others gave it up, so they have no reason to search for it.
   */
  void accused(String name, NodeAddress source) {
    if (mayBeTakenForPredecessor(name, source)) {
      joiningAccuser = true;
      long id = context.acks.registerStream((result, end) -> joiningAccuser = false);
      context.output.startRejoin(id, source, "");
    }
  }

  /**
   * Asks the sender of a ping whether it lists this node, if this node knows nobody. After a quick
   * restart the members go on probing it, and none of them misses it or accuses it.
   */
  void pingedByStranger(Ping ping, NodeAddress source) {
    if (inquiriesLeft > 0
        && !context.isLocal(ping.sourceNode())
        && mayBeTakenForPredecessor(ping.node(), source)) {
      inquiriesLeft--;
      context.output.rejoinIfListedBy(source);
    }
  }

  /** Whether a message to the name may come from a cluster that this node has yet to find. */
  private boolean mayBeTakenForPredecessor(String name, NodeAddress source) {
    return enabled
        && context.table.size() == 1
        && lost.isEmpty()
        && context.isLocal(name)
        && !context.left
        && !joiningAccuser
        && context.hooks.addressAllowed(source);
  }

  /** Whether the member has been dead for so long that it gets no more gossip. */
  private boolean beyondGossip(Lost entry, long now) {
    return now - entry.since > context.config.gossipToTheDeadTime().toNanos();
  }

  /** Stops looking for a lost member, and returns whether it was remembered. */
  boolean forget(String name) {
    boolean known = lost.remove(name) != null;
    if (known) {
      context.table.markChanged();
    }
    return known;
  }

  /** Returns the lost members, the longest missing first, or null if rejoin is disabled. */
  @Nullable List<Node> missing() {
    return enabled ? lost.values().stream().map(Lost::node).toList() : null;
  }

  private void round(long now) {
    long next = now + jitteredInterval(); // The interval counts from the start of a round.
    if (!hasWork()) {
      idle = true;
      idleSince = now;
      return;
    }
    long forgetNanos = context.config.rejoin().forgetAfter().toNanos();
    if (lost.values().removeIf(entry -> now - entry.since > forgetNanos)) {
      context.table.markChanged();
    }
    streamId =
        context.acks.registerStream((result, end) ->
            timer = context.timers.schedule(next - end > 0 ? next : end, this::round));
    var candidates = candidates();
    if (candidates.isEmpty()
        || context.random.nextDouble() * context.table.numMembers() >= candidates.size()) {
      context.output.startRejoin(streamId, null, "");
    } else {
      var peer = candidates.get(context.random.nextInt(candidates.size())).peer;
      context.output.startRejoin(streamId, peer.address(), peer.name());
    }
  }

  /** Returns the lost members whose address no other member has taken over. */
  private List<Lost> candidates() {
    var candidates = new ArrayList<>(lost.values());
    candidates.removeIf(
        entry -> context.table.otherMemberAt(entry.peer.address(), entry.peer.name()) != null);
    return candidates;
  }

  /**
   * Pings lost members by name. After a partition one rumour in a thousand misses a node, which
   * would go on taking a member for dead that all others have back.
   */
  private void sweep(long now) {
    sweepsLeft--;
    if (sweepsLeft > 0) {
      scheduleSweep(now);
    }
    if (context.left) {
      return;
    }
    int sweep = ++sweeps;
    long deadline = now + context.config.probeTimeout().toNanos();
    var entries = candidates();
    for (int pinged = 0; pinged < MAX_PINGS_PER_SWEEP && !entries.isEmpty(); pinged++) {
      var peer = entries.remove(context.random.nextInt(entries.size())).peer;
      int seqNo = context.acks.nextSeqNo();
      context.acks.await(seqNo, deadline, (ack, received, then) -> acked(sweep, peer, then));
      broadcasts.sendWithoutPiggyback(
          peer.address(), peer.name(), false, context.ping(seqNo, peer.name()));
    }
  }

  /** The first member to answer a sweep knows all that this node has missed, so one is enough. */
  private void acked(int sweep, PeerAddress peer, long now) {
    var entry = lost.get(peer.name());
    if (lastAckedSweep < sweep && entry != null && beyondGossip(entry, now) && !context.left) {
      lastAckedSweep = sweep;
      pushPulls.pushPull(entry.peer, (result, end) -> {});
    }
  }
}
