package io.memberlist.simulator.node;

/** Observes nodes after every input. It is a separate interface because steps are very frequent. */
@FunctionalInterface
public interface StepObserver extends NodeObserver {

  /** Called after a node has processed an input. */
  void stepped(long now, SimNode node);
}
