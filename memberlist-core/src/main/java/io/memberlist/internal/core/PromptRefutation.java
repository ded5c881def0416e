package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Suspect;
import java.util.HashSet;
import java.util.Set;

/**
 * Accused and accusers are told directly what they seem to have missed ({@code
 * detection.promptRefutation}), so that a false accusation ends with the first packet that gets
 * through.
 */
final class PromptRefutation {

  /** Limit per probe interval, so that nobody can make this node flood another one. */
  private static final int MOST_TOLD = 1024;

  private record Told(String name, String about) {}

  private static final long WITHOUT_PROBING_NANOS = 1_000_000_000;

  private final boolean enabled;
  private final long intervalNanos;
  private final ProtocolContext context;
  private final MemberTable table;
  private final Broadcasts broadcasts;

  /** Who was told of whom in this interval. */
  private final Set<Told> told = new HashSet<>();

  private long intervalBegan;

  PromptRefutation(ProtocolContext context, Broadcasts broadcasts) {
    this.context = context;
    this.table = context.table;
    this.broadcasts = broadcasts;
    enabled = context.config.detection().promptRefutation();
    long probeNanos = context.config.probeInterval().toNanos();
    intervalNanos = probeNanos == 0 ? WITHOUT_PROBING_NANOS : probeNanos;
  }

  /** Tells a sender that counts as suspect or dead of the accusation, so that it refutes. */
  void heardFrom(NodeAddress source, long now) {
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
    if (first(name, name, now)) {
      // not Dead: another node may have the address by now, and would believe it
      broadcasts.bare(
          source, name, false, new Suspect(sender.incarnation(), name, context.localName));
    }
  }

  /** Sends the refutation to an accuser whose incarnation shows that it has missed it. */
  void accused(String name, int incarnation, NodeAddress source, long now) {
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
        && first(accuser.name(), name, now)) {
      var refutation = accused.info().toAlive(accused.incarnation());
      broadcasts.bare(source, accuser.name(), false, refutation);
    }
  }

  private boolean first(String name, String about, long now) {
    if (told.isEmpty() || now - intervalBegan >= intervalNanos) {
      told.clear();
      intervalBegan = now;
    }
    return told.size() < MOST_TOLD && told.add(new Told(name, about));
  }
}
