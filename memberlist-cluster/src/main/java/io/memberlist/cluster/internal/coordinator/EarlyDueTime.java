package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.util.function.Consumer;

/**
 * A scheduled run that becomes due before the local cluster node has started. It waits for the
 * election, and runs at once if this instance is elected. Otherwise it becomes a {@link DueTime}.
 */
record EarlyDueTime(Shared shared, String job, long due, Consumer<Turn> later) {

  /** Returns the call. {@code leftToAnother} runs if another instance is elected. */
  Turns.Call asCall(Runnable leftToAnother) {
    return new Turns.Call(true, this::run, leftToAnother);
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
}
