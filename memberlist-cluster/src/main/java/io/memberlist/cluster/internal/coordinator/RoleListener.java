package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.handoff.NoThreadException;
import java.util.function.Consumer;

/** Tells the application's listener whether this instance is the coordinator, once per change. */
final class RoleListener {

  private final Consumer<Boolean> listener;
  private boolean told;
  private boolean warned;

  RoleListener(Consumer<Boolean> listener) {
    this.listener = listener;
  }

  /**
   * Tells the listener unless it knows. If there is no thread for that, the next call tries again,
   * so the listener never hears of a change that was undone meanwhile.
   */
  void update(boolean held) {
    try {
      if (held != told) {
        told = held; // A listener that runs on this thread has been told even if it throws.
        listener.accept(held);
      }
      warned = false;
    } catch (NoThreadException e) {
      told = !held;
      if (!warned) {
        warned = true;
        Election.LOG.warn(
            "The listeners of the coordinator role hear of this change late or not at all: {}",
            e.getMessage());
      }
    }
  }
}
