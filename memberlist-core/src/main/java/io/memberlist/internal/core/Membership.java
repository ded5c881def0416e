package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.core.Suspicions.Suspicion;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import io.memberlist.internal.wire.Suspect;
import io.memberlist.metrics.Metric;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * SWIM's state machine (§9 of {@code docs/dev/protocol.md}): what an alive, suspect or dead message
 * does to the member table, how a peer's state is merged, and when this node refutes.
 *
 * <p>A message is news if its incarnation is higher than the record's, or equal and the state
 * worse. Only news changes the table, and only news is gossiped on. A node never believes an
 * accusation against itself, but answers it with a higher incarnation.
 */
final class Membership {

  /** An accusation with the highest unsigned incarnation could never be refuted. */
  private static final int LAST_INCARNATION = -1;

  private static final long INTERVAL_WITHOUT_PROBING_NANOS = 1_000_000_000;

  /** How an alive message has arrived. */
  private enum Source {
    PACKET,
    PUSH_PULL,
    /** The join of a node that knows no other, and so can still change its name. */
    NEWCOMER
  }

  private final ProtocolContext context;
  private final MemberTable table;
  private final Broadcasts broadcasts;
  private final Rejoin rejoin;
  private final ChangeNotifier notifier;
  private final Pruning pruning;
  private final AliveFilter filter;
  final Suspicions suspicions;
  final MemberFlood flood;
  private final long deathNoticeIntervalNanos;
  private boolean announced;

  /**
   * Set while another node may hold this name, so that rumours piggybacked on its acks are ignored.
   */
  private boolean ignoringGossip;

  Membership(ProtocolContext context, Broadcasts broadcasts, Rejoin rejoin) {
    this.context = context;
    this.table = context.table;
    this.broadcasts = broadcasts;
    this.rejoin = rejoin;
    notifier = new ChangeNotifier(context);
    filter = new AliveFilter(context.hooks, notifier);
    pruning = new Pruning(context, broadcasts, notifier);
    suspicions = new Suspicions(context, this::suspicionExpired);
    flood = new MemberFlood(context, this, broadcasts);
    long probeNanos = context.config.probeInterval().toNanos();
    deathNoticeIntervalNanos = probeNanos == 0 ? INTERVAL_WITHOUT_PROBING_NANOS : probeNanos;
  }

  /**
   * Announces this node with its next incarnation, and returns false if it was refused or has left.
   * {@code done} runs when the rumour has been sent often enough or is replaced.
   */
  boolean announce(byte @Nullable [] meta, @Nullable Runnable done, long now) {
    if (context.left || !context.hooks.addressAllowed(context.localAddress)) {
      return false;
    }
    int incarnation = context.incarnationAbove(context.localRecord.incarnation());
    var message =
        new Alive(incarnation, context.localName, context.localAddress, meta, context.versions);
    if (!filter.admitted(message, now)) {
      return false;
    }
    if (!announced) {
      table.setState(
          context.localRecord, NodeState.DEAD, now); // so that the application hears of a join
      announced = true;
    }
    accept(context.localRecord, message, done, now);
    return true;
  }

  /**
   * Gives this node another name, and returns false if that was refused. No peer may know the old
   * name yet.
   */
  boolean rename(String name, long now) {
    var before = context.localRecord;
    byte[] meta = before.info().meta();
    if (!filter.admitted(new Alive(1, name, context.localAddress, meta, context.versions), now)) {
      return false;
    }
    table.setState(before, NodeState.LEFT, now);
    notifier.renamed(before);
    context.rename(name, now);
    pruning.remove(List.of(before));
    announced = false;
    return announce(meta, null, now);
  }

  /** Announces this node again after it has left. */
  boolean reannounce(byte @Nullable [] meta, long now) {
    context.left = false;
    boolean accepted = announce(meta, null, now);
    context.left = !accepted;
    return accepted;
  }

  /**
   * Handles an alive message from a packet: checks the allow list, and adds the port that old peers
   * leave out.
   */
  void aliveFromPacket(Alive message, NodeAddress source, long now) {
    if (ignoringGossip) {
      return;
    }
    if (!filter.sourceAllowed(message, source)) {
      context.output.count(Metric.PACKETS_DROPPED_CIDR, 1);
      return;
    }
    alive(message.withAddress(context.withPort(message.address())), Source.PACKET, now);
  }

  private void alive(Alive message, Source source, long now) {
    boolean fromPacket = source == Source.PACKET;
    boolean local = context.isLocal(message.node());
    if ((local && context.left) || !message.address().usable() || !filter.admitted(message, now)) {
      return;
    }
    var record = table.find(message.node());
    if (record == null) {
      if (filter.addressAllowed(message) && message.incarnation() != 0) {
        var added = table.add(context.hooks.intern(NodeInfo.of(message)), now);
        flood.arrived(added, now);
        accept(added, message, null, now);
      }
      return;
    }
    boolean moved = !record.info().address().equals(message.address());
    if (moved && local && context.hooks.isOwnAddress(message.address())) {
      return; // this node's own announcement, from before it chose another of its networks
    }
    if (moved && !filter.addressAllowed(message)) {
      return;
    }
    boolean newer = record.isOlderThan(message.incarnation());
    if (record.state() == NodeState.LEFT && !newer) {
      if (fromPacket && mayRepeatDeathNotice(record, now)) { // the sender has missed its own leave
        // From another name it would be a death, and the sender would believe that it was absent.
        var leave = new Dead(record.incarnation(), record.name(), record.name());
        broadcasts.sendWithoutPiggyback(message.address(), record.name(), false, leave);
      }
      return;
    }
    if (moved && !mayMove(record, message, source, now)) {
      return;
    }
    if (local) {
      aliveAboutSelf(message);
    } else if (moved || newer) {
      accept(record, message, null, now);
    } else if (fromPacket
        && record.state() == NodeState.DEAD
        && mayRepeatDeathNotice(record, now)) {
      broadcasts.queue(record.name(), deadMessage(record), null);
    }
  }

  /** A member that counts as dead or left is told so at most once per probe interval. */
  private boolean mayRepeatDeathNotice(MemberRecord record, long now) {
    boolean due = now - record.lastDeathNoticeAt >= deathNoticeIntervalNanos;
    if (due) {
      record.lastDeathNoticeAt = now;
    }
    return due;
  }

  private Dead deadMessage(MemberRecord record) {
    return new Dead(record.incarnation(), record.name(), context.localName);
  }

  /** Whether a known name at another address may take over the record. */
  private boolean mayMove(MemberRecord record, Alive message, Source source, long now) {
    long reclaimNanos = context.config.deadNodeReclaimTime().toNanos();
    boolean reclaimable = reclaimNanos > 0 && now - record.stateChangedAt() > reclaimNanos;
    if (record.state() == NodeState.LEFT || (record.state() == NodeState.DEAD && reclaimable)) {
      var before = record.info().address();
      notifier.log(
          Level.INFO,
          "Node " + AliveFilter.describe(message) + " takes over the name from " + before);
      return true;
    }
    if (source == Source.NEWCOMER && record.isMember()) {
      notifier.claimOfNewcomer(record, message, now);
    } else {
      notifier.conflict(record, message, now);
    }
    return false;
  }

  /**
   * An alive message about this node is never stored. It is refuted unless it is an echo or
   * outdated.
   */
  private void aliveAboutSelf(Alive message) {
    var record = context.localRecord;
    if (Integer.compareUnsigned(message.incarnation(), record.incarnation()) < 0
        || message.incarnation() == LAST_INCARNATION) {
      return;
    }
    boolean echo =
        message.incarnation() == record.incarnation()
            && record.info().sameMeta(message.meta())
            && Arrays.equals(record.info().versions(), message.versions());
    if (!echo) {
      refute(message.incarnation());
      notifier.log(Level.WARN, "Refuted an alive message about this node: " + message.address());
      context.output.count(Metric.MSG_ALIVE, 1);
    }
  }

  /** Stores an alive message that is news, and gossips it on. */
  private void accept(MemberRecord record, Alive message, @Nullable Runnable done, long now) {
    if (record.isMember() && !context.isLocal(record) && record.info().isOfAnotherLife(message)) {
      endLife(record, now);
    }
    var before = record.state();
    var known = record.info();
    boolean changed = !known.matches(message);
    suspicions.end(record.name());
    broadcasts.queue(record.name(), message, done);
    if (changed) {
      table.setInfo(record, context.hooks.intern(known.updated(message)));
    }
    table.setIncarnation(record, message.incarnation());
    if (before != NodeState.ALIVE) {
      table.setState(record, NodeState.ALIVE, now);
    }
    context.output.count(Metric.MSG_ALIVE, 1);
    notifyChange(record, before, known);
    if (!context.isLocal(record) && (before.deadOrLeft() || changed)) {
      rejoin.revived(record.name(), now);
      var older = table.otherMemberAt(message.address(), record.name());
      if (older != null && !context.isLocal(older)) {
        table.probeNext(older); // the older holder of the address may be gone
      }
    }
  }

  /**
   * Reports the end of a member that has restarted unnoticed. Nothing is gossiped, because each
   * peer sees the new life for itself. A node that has left hears of no leaves, so it assumes one.
   */
  private void endLife(MemberRecord record, long now) {
    table.setState(record, context.left ? NodeState.LEFT : NodeState.DEAD, now);
    notifier.left(record);
  }

  private void notifyChange(MemberRecord record, NodeState before, NodeInfo known) {
    if (before.deadOrLeft()) {
      notifier.joined(record);
      return;
    }
    if (before == NodeState.SUSPECT) {
      notifier.recovered(record);
    }
    if (!known.address().equals(record.info().address())
        || !known.sameMeta(record.info().meta())
        || !Arrays.equals(known.versions(), record.info().versions())) {
      notifier.updated(record);
    }
  }

  /** Applies a suspect message: starts or confirms a suspicion, or refutes one about this node. */
  void suspect(Suspect message, long now) {
    var record = accusedRecord(message.node(), message.incarnation());
    if (record == null) {
      return;
    }
    var suspicion = suspicions.get(record.name());
    if (suspicion != null) {
      if (suspicions.confirm(record.name(), suspicion, message.from(), now)) {
        broadcasts.queue(record.name(), message, null); // with the name of its accuser
      }
      return;
    }
    if (record.state() != NodeState.ALIVE) {
      return;
    }
    if (context.isLocal(record)) {
      refute(message.incarnation());
      context.output.outOfTouch();
      // this node is its own accuser if it has found the suspicion in a state exchange
      var source =
          context.isLocal(message.from())
              ? "another member's list, which had it as suspected or dead; that is normal after a crash"
              : message.from();
      notifier.log(Level.WARN, "Refuted a suspect message about this node from " + source);
      return;
    }
    broadcasts.queue(record.name(), message, null);
    context.output.count(Metric.MSG_SUSPECT, 1);
    suspicions.start(record.name(), message.from(), now);
    table.setIncarnation(record, message.incarnation());
    table.setState(record, NodeState.SUSPECT, now);
    notifier.suspected(record, message.from());
    suspicions.expectFewerAccusers(now);
  }

  /**
   * Returns the record that an accusation concerns, or null if it is outdated or could not be
   * refuted.
   */
  private @Nullable MemberRecord accusedRecord(String name, int incarnation) {
    var record = table.find(name);
    if (record == null || Integer.compareUnsigned(incarnation, record.incarnation()) < 0) {
      return null;
    }
    boolean irrefutable =
        incarnation == LAST_INCARNATION
            && (context.isLocal(record) || record.incarnation() != LAST_INCARNATION);
    return irrefutable ? null : record;
  }

  /** Declares a member dead whose suspicion has timed out. */
  private void suspicionExpired(String name, Suspicion suspicion, long now) {
    var record = table.find(name);
    if (record == null || record.state() != NodeState.SUSPECT) {
      return;
    }
    if (suspicion.unconfirmed()) {
      context.output.count(Metric.DEGRADED_TIMEOUT, 1);
    }
    notifier.verdict(
        name,
        "suspicion",
        "Suspicion of " + name + " has expired, confirmations: " + suspicion.confirmations());
    dead(deadMessage(record), now);
  }

  /** Applies a dead message. One that the member has sent itself means that it has left. */
  void dead(Dead message, long now) {
    var record = accusedRecord(message.node(), message.incarnation());
    if (record == null) {
      return;
    }
    if (!record.isMember()) {
      if (record.isOlderThan(message.incarnation())) {
        // so that an older alive message does not revive it
        table.setIncarnation(record, message.incarnation());
      }
      return;
    }
    if (context.isLocal(record)) {
      refute(message.incarnation());
      // a dead message from this node's own name is the leave of its previous session
      boolean own = context.isLocal(message.from());
      if (!own) {
        context.output.outOfTouch();
      }
      var level = own ? Level.DEBUG : Level.WARN;
      notifier.log(level, "Refuted a dead message about this node from " + message.from());
      return;
    }
    broadcasts.queue(record.name(), message, null);
    markDeadOrLeft(record, message, now);
    if (record.state() == NodeState.DEAD) {
      rejoin.died(record, now);
    } else {
      rejoin.forget(record.name());
      if (context.left && !context.knowsOthers()) {
        broadcasts.stopWaitingForLeave(); // nobody gossips to members that have left
      }
    }
    suspicions.expectFewerAccusers(now);
  }

  /** Changes the record, and then notifies the application. */
  private void markDeadOrLeft(MemberRecord record, Dead message, long now) {
    boolean leave = message.node().equals(message.from());
    suspicions.end(record.name());
    context.output.count(Metric.MSG_DEAD, 1);
    table.setIncarnation(record, message.incarnation());
    table.setState(record, leave ? NodeState.LEFT : NodeState.DEAD, now);
    notifier.left(record);
    pruning.arm(now);
  }

  /** Marks this node as left, and queues its leave message. It must not have left already. */
  void leave(@Nullable Runnable done, long now) {
    context.left = true;
    var leave = deadMessage(context.localRecord);
    broadcasts.queueLeave(context.localName, leave, done);
    markDeadOrLeft(context.localRecord, leave, now);
  }

  /**
   * Reports that another living node has this node's name, and ignores gossip from then on.
   *
   * @param holderWasFirst whether the other node had the name before this one
   */
  void onNameTaken(PushNodeState holder, boolean holderWasFirst, long now) {
    ignoringGossip = true;
    if (holderWasFirst) {
      notifier.nameTaken(alive(holder), now);
    } else {
      notifier.claimOfNewcomer(context.localRecord, alive(holder), now);
    }
  }

  /** Ignores alive messages in packets until the next push/pull is merged. */
  void ignoreGossip() {
    ignoringGossip = true;
  }

  /** Merges the records of a push/pull. */
  void merge(RemoteState remote, long now) {
    ignoringGossip = false;
    var source = remote.join() && remote.nodes().size() == 1 ? Source.NEWCOMER : Source.PUSH_PULL;
    for (var node : remote.nodes()) {
      var state = PushPullChecks.state(node);
      if (state == NodeState.ALIVE) {
        alive(alive(node), source, now);
      } else if (state == NodeState.LEFT) {
        dead(new Dead(node.incarnation(), node.name(), node.name()), now);
      } else if (state != null) {
        // even a dead record only starts a suspicion, since the peer may be wrong
        suspect(new Suspect(node.incarnation(), node.name(), context.localName), now);
      }
    }
  }

  private static Alive alive(PushNodeState node) {
    return new Alive(node.incarnation(), node.name(), node.address(), node.meta(), node.versions());
  }

  /** Announces this node with an incarnation above the one that it was accused with. */
  private void refute(int accused) {
    int incarnation = context.incarnationAbove(accused);
    table.setIncarnation(context.localRecord, incarnation);
    context.refuted = true;
    context.health.apply(1);
    context.output.count(Metric.REFUTATIONS, 1);
    broadcasts.queue(context.localName, context.localRecord.info().toAlive(incarnation), null);
  }

  /** Removes dead and left records that are too old for gossip. */
  void prune(long now) {
    pruning.prune(now);
  }

  /** Removes members without telling peers, and without remembering them as missing. */
  void discard(List<MemberRecord> members, long now) {
    for (var record : members) {
      markDeadOrLeft(record, deadMessage(record), now);
    }
    pruning.remove(members);
  }

  /** Drops the record of a dead or left node with its rumour. */
  Protocol.ForgetResult forget(String name) {
    var record = table.find(name);
    if (record == null) {
      return Protocol.ForgetResult.UNKNOWN;
    }
    if (context.isLocal(record) || record.isMember()) {
      return Protocol.ForgetResult.REFUSED;
    }
    pruning.remove(List.of(record));
    rejoin.forget(name);
    return Protocol.ForgetResult.DONE;
  }

  /**
   * Declares a suspect dead before its timeout, for {@link CrashCheck} or {@link PauseLimit}.
   * Returns false if the member is not suspected with that incarnation any more.
   */
  boolean endSuspicion(String name, int incarnation, String rule, String text, long now) {
    var record = table.find(name);
    if (record == null
        || record.state() != NodeState.SUSPECT
        || record.incarnation() != incarnation) {
      return false;
    }
    notifier.verdict(name, rule, text);
    dead(deadMessage(record), now);
    return true;
  }

  /** Starts a new suspicion for each suspect whose timer was lost to an error. */
  void recoverSuspicions(long now) {
    for (var record : table.records()) {
      if (record.state() == NodeState.SUSPECT && suspicions.get(record.name()) == null) {
        suspicions.start(record.name(), context.localName, now);
      }
    }
    suspicions.restart(now);
  }

  /** Returns a number that changes whenever a view would show something else. */
  long version() {
    return table.version() + context.health.version();
  }

  /** Returns an immutable view of the table. */
  MembershipView view() {
    return new MembershipView(
        table,
        suspicions.snapshot(),
        rejoin.missing(),
        context.localName,
        pruning.localRecordExpired(),
        context.health.value(),
        context.hooks::instant);
  }
}
