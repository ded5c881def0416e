package io.memberlist.simulator.node;

import io.memberlist.JoinResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The handle of a simulated node's join. */
public final class SimJoin {

  private @Nullable JoinResult result;
  private long endedAt = -1;
  private Runnable interruption = () -> {};

  void complete(JoinResult outcome, long now) {
    if (result == null) {
      result = outcome;
      endedAt = now;
    }
  }

  void onInterrupt(Runnable action) {
    interruption = action;
  }

  /** Simulates an interrupt of the thread that waits for the join. */
  public void interrupt() {
    interruption.run();
  }

  /** Returns whether the join has ended. */
  public boolean done() {
    return result != null;
  }

  /** Returns the result. Until the join has ended, that is a result with no node reached. */
  public JoinResult result() {
    var present = result;
    return present == null ? new JoinResult(0, 0, List.of()) : present;
  }

  /** Returns when the join ended, in nanoseconds of virtual time, or -1 if it has not. */
  public long endedAt() {
    return endedAt;
  }
}
