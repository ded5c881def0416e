package io.memberlist.simulator.check;

import io.memberlist.NodeState;
import io.memberlist.internal.table.NodeInfo;

/**
 * One record of a node's member table.
 *
 * @param info the announced name, address, metadata and versions
 * @param incarnation the incarnation, unsigned
 */
public record Row(NodeInfo info, NodeState state, int incarnation) {

  boolean isMember() {
    return !state.deadOrLeft();
  }

  /** Compares two incarnations as unsigned numbers. */
  static boolean isNewer(int incarnation, int than) {
    return Integer.compareUnsigned(incarnation, than) > 0;
  }
}
