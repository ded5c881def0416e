package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A scheduled run that the application reports before the node has started. It is deferred in
 * {@link Turns} like a call without a due time, and so runs only if this instance takes the duty
 * before it sees another holder.
 */
record EarlyDueTime(Shared shared, String job, long due, Consumer<Turn> later) {

  /**
   * How long to wait, after leaving the run to another instance, before warning that it ran
   * nowhere. An instance that started together with this one should have run it by then.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  Turns.Call asCall() {
    return new Turns.Call(
        true, Period.NONE, this::run, () -> shared.channel().schedule(PATIENCE, this::warn));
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
