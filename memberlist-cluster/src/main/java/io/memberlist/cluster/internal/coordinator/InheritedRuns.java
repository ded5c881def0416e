package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * The runs that former holders had announced but not ended when this instance stepped up. Each is
 * skipped, unless its end is reported while a notice still holds its job back.
 */
final class InheritedRuns {

  private final Shared shared;
  private final RunHistory history;
  private final Line line;
  private final StandIn standIn;
  private final List<Run> runs = new ArrayList<>();

  InheritedRuns(Shared shared, Line line, StandIn standIn) {
    this.shared = shared;
    this.history = shared.history();
    this.line = line;
    this.standIn = standIn;
  }

  /** Collects the runs as this instance steps up. */
  void collect() {
    runs.clear();
    history.all().stream().filter(this::isLeftOpen).forEach(runs::add);
  }

  private boolean isLeftOpen(Run run) {
    return !run.ended()
        && run.startId() != shared.candidates().startId()
        && line.covers(run.job())
        && !willReportEnd(run);
  }

  private boolean willReportEnd(Run run) {
    var peer = line.duty().isCoordinator() ? standIn.openElsewhere(run.job()) : null;
    return peer != null && line.includes(peer);
  }

  /** Skips the runs whose ends can no longer be expected. */
  void giveUp() {
    runs.removeIf(run -> !run.equals(history.latest(run.job())));
    for (var run : runs) {
      if (!shared.unfinished().holdsBack(run.job())) {
        shared.skips().dueTime(run.job(), run.due(), SkipReason.END_UNKNOWN);
        history.announceEnd(run);
      }
    }
  }
}
