package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Suspect;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells an accused member of the accusation, and an accuser of the refutation, as soon as a packet
 * shows that it has missed them ({@code detection.promptRefutation}). A false accusation then ends
 * with the first packet that gets through.
 */
final class PromptRefutation {

  /** Limits the notices per probe interval, so that nobody can make this node flood another one. */
  private static final int MAX_NOTICES = 1024;

  /** An overloaded node reads outdated accusations, and gossip carries the refutations anyway. */
  private static final int MAX_NOTICES_IF_OVERLOADED = 8;

  private record Notice(String name, String about) {}

  private static final long INTERVAL_WITHOUT_PROBING_NANOS = 1_000_000_000;

  private final boolean enabled;
  private final long intervalNanos;
  private final ProtocolContext context;
  private final MemberTable table;
  private final Broadcasts broadcasts;

  /** The notices that were sent in this interval. */
  private final Set<Notice> sentNotices = new HashSet<>();

  private long intervalStart;

  PromptRefutation(ProtocolContext context, Broadcasts broadcasts) {
    this.context = context;
    this.table = context.table;
    this.broadcasts = broadcasts;
    enabled = context.config.detection().promptRefutation();
    long probeNanos = context.config.probeInterval().toNanos();
    intervalNanos = probeNanos == 0 ? INTERVAL_WITHOUT_PROBING_NANOS : probeNanos;
  }

  /** Tells a sender that counts as suspect or dead of the accusation, so that it refutes. */
  void onPacketFrom(NodeAddress source, long now) {
    if (!enabled
        || table.count(NodeState.SUSPECT) + table.count(NodeState.DEAD) == 0
        || context.left) {
      return;
    }
    var sender = table.senderAt(source);
    if (sender == null
        || (sender.state() != NodeState.SUSPECT && sender.state() != NodeState.DEAD)) {
      return;
    }
    var name = sender.name();
    if (mayNotify(name, name, now)) {
      // not Dead: another node may have the address by now, and would believe it
      broadcasts.sendWithoutPiggyback(
          source, name, false, new Suspect(sender.incarnation(), name, context.localName));
    }
  }

  /** Sends the refutation to an accuser whose incarnation shows that it has missed it. */
  void onAccusation(String name, int incarnation, NodeAddress source, long now) {
    var accused = enabled && !context.left ? table.find(name) : null;
    if (accused == null
        || accused.state() != NodeState.ALIVE
        || Integer.compareUnsigned(accused.incarnation(), incarnation) <= 0) {
      return;
    }
    var accuser = table.senderAt(source);
    if (accuser != null
        && accuser.isMember()
        && !context.isLocal(accuser)
        && mayNotify(accuser.name(), name, now)) {
      var refutation = accused.info().toAlive(accused.incarnation());
      broadcasts.sendWithoutPiggyback(source, accuser.name(), false, refutation);
    }
  }

  private boolean mayNotify(String name, String about, long now) {
    if (sentNotices.isEmpty() || now - intervalStart >= intervalNanos) {
      sentNotices.clear();
      intervalStart = now;
    }
    int most = context.hooks.overloadLateness() > 0 ? MAX_NOTICES_IF_OVERLOADED : MAX_NOTICES;
    return sentNotices.size() < most && sentNotices.add(new Notice(name, about));
  }
}
