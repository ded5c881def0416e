package io.memberlist.simulator.node;

import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.log.LogEvent;

/** Observes the nodes of a run. Times are nanoseconds of virtual time. */
public interface NodeObserver {

  /** Called for each membership event, before the node's delegate receives it. */
  default void event(long now, SimNode node, MemberEvent event) {}

  /** Called when a node is started, killed or paused, when it joins or leaves, and so on. */
  default void action(long now, SimNode node, String what) {}

  /** Called for each line that a real node would log. */
  default void log(long now, SimNode node, LogEvent line) {}
}
