package io.memberlist.simulator.node;

import io.memberlist.Internal;

/**
 * Observes nodes after every input. It is a separate interface because steps are very frequent.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface StepObserver extends NodeObserver {

  /** Called after a node has processed an input. */
  void stepped(long now, SimNode node);
}
