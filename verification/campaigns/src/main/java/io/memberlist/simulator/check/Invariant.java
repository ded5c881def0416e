package io.memberlist.simulator.check;

import io.memberlist.internal.core.MemberEvent;
import org.jspecify.annotations.Nullable;

/**
 * A condition that must hold after every step of every node. Implementations may keep state, so
 * each run needs its own instance.
 */
public interface Invariant {

  /**
   * Checks a node after a step.
   *
   * @param before the node after its previous step, or null if this is its first since it started
   * @return a description of the violation, or null if there is none
   */
  @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after);

  /**
   * Checks a membership event, before the check of the step that emitted it.
   *
   * @param life how many times the node has been started
   * @return a description of the violation, or null if there is none
   */
  default @Nullable String event(String node, int life, MemberEvent.Change event) {
    return null;
  }
}
