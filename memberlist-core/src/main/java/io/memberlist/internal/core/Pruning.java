package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.timing.TimerQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes old dead and left records. The prober calls this at the end of each round. While nothing
 * is probed, a timer of this class does. The local record stays, but is no longer sent.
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

  /** Sets the timer, after a record has become Dead or Left. */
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

  /** Whether this node left so long ago that its record is no longer sent. */
  boolean localRecordExpired() {
    return localRecordExpired && context.left;
  }
}
