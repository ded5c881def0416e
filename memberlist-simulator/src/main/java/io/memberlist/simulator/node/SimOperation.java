package io.memberlist.simulator.node;

import org.jspecify.annotations.Nullable;

/** The handle of an operation that takes virtual time, such as a leave or a push/pull. */
public final class SimOperation {

  private long endedAt = -1;
  private @Nullable String failure;

  void complete(long now) {
    complete(now, null);
  }

  void complete(long now, @Nullable String failureMessage) {
    if (endedAt < 0) {
      endedAt = now;
      failure = failureMessage;
    }
  }

  /** Returns whether the operation has ended. */
  public boolean done() {
    return endedAt >= 0;
  }

  /** Returns when the operation ended, in nanoseconds of virtual time, or -1 if it has not. */
  public long endedAt() {
    return endedAt;
  }

  /** Returns the failure message, or null if the operation succeeded or has not ended. */
  public @Nullable String failure() {
    return failure;
  }
}
