package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A scheduled run that becomes due before the local cluster node has started. It waits for the
 * election, and runs here only if this instance is elected for the job before it sees another
 * instance elected.
 */
record EarlyDueTime(Shared shared, String job, long due, Consumer<Turn> later) {

  /**
   * How long an elected peer gets to execute this run before this instance warns that the run was
   * skipped. This should be enough for a peer that started at the same time as this instance.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  Turns.Call asCall() {
    return new Turns.Call(true, this::run, () -> shared.channel().schedule(PATIENCE, this::warn));
  }

  private boolean hasRun() {
    return shared.history().covering(job, due) != null;
  }

  private void run(Turn turn) {
    if (hasRun()) {
      turn.close();
      return;
    }
    var run = new Run(job, due, shared.candidates().startId(), true);
    shared.history().add(run);
    shared.candidates().tell(run);
    later.accept(turn);
  }

  private void warn() {
    if (!hasRun()) {
      Election.LOG.warn(
          "The run of {} for {} was skipped, because another instance is the coordinator, and it is"
              + " work at the start. In a rollout it therefore runs nowhere. Do it without runOnce"
              + " and make it safe to repeat, or move it into a migration",
          escape(job),
          Instant.ofEpochMilli(due));
    }
  }
}
