package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.timing.TimerQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removal of old dead and left records. The prober asks for it at the end of each round; when
 * nothing is probed, because that is off or nobody else is left, a timer of this class does. The
 * own record stays, but is no longer sent.
 */
final class Pruning {

  private final ProtocolContext context;
  private final MemberTable table;
  private final Broadcasts broadcasts;
  private final ChangeNotifier notifier;
  private final long ageNanos;
  private final boolean probing;
  private TimerQueue.@Nullable Timer timer;
  private boolean localRecordExpired;

  Pruning(ProtocolContext context, Broadcasts broadcasts, ChangeNotifier notifier) {
    this.context = context;
    this.table = context.table;
    this.broadcasts = broadcasts;
    this.notifier = notifier;
    ageNanos = context.config.gossipToTheDeadTime().toNanos();
    probing = !context.config.probeInterval().isZero();
  }

  /** Removes records older than {@code GossipToTheDeadTime} with their rumours. */
  void prune(long now) {
    boolean tooOld = expired(context.localRecord, now);
    if (tooOld != localRecordExpired) {
      localRecordExpired = tooOld;
      table.markChanged();
    }
    if (table.numMembers() == table.size()) {
      return;
    }
    remove(
        table.records().stream()
            .filter(record -> expired(record, now) && !context.isLocal(record))
            .toList());
  }

  private boolean expired(MemberRecord record, long now) {
    return !record.isMember() && now - record.stateChangedAt() > ageNanos;
  }

  /** Removes records with their rumours, and tells the application. */
  void remove(List<MemberRecord> records) {
    List<Node> nodes =
        records.stream().map(record -> record.toNode(context.hooks::instant)).toList();
    table.remove(records);
    for (var node : nodes) {
      broadcasts.drop(node.name());
      notifier.reaped(node);
    }
  }

  /** A record went Dead or Left. */
  void arm(long now) {
    if (timer == null) {
      timer = context.timers.schedule(now + ageNanos + 1, this::onTime);
    }
  }

  private void onTime(long now) {
    timer = null;
    if (probing && context.knowsOthers()) {
      return;
    }
    prune(now);
    table.records().stream()
        .filter(record -> !record.isMember() && !(localRecordExpired && context.isLocal(record)))
        .mapToLong(record -> record.stateChangedAt())
        .reduce((one, other) -> one - other < 0 ? one : other)
        .ifPresent(this::arm);
  }

  /** Whether the own record is too old to be sent: the node left long ago. */
  boolean localRecordExpired() {
    return localRecordExpired && context.left;
  }
}
