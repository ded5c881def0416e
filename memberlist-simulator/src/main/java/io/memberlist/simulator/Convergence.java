package io.memberlist.simulator;

import io.memberlist.NodeState;
import io.memberlist.simulator.node.SimNode;
import java.util.List;

/** Checks whether the member table of every running node matches the real state of the cluster. */
final class Convergence {

  private Convergence() {}

  static boolean reached(List<SimNode> nodes) {
    var members = nodes.stream().filter(Convergence::isMember).toList();
    // The counts come first: comparing all pairs is quadratic, and callers ask every 10 ms.
    return members.stream().allMatch(node -> countsMatch(node, members.size()))
        && members.stream()
            .allMatch(node -> members.stream().allMatch(other -> seesCorrectly(node, other)));
  }

  /** Returns whether the other nodes should list this node as a member. */
  static boolean isMember(SimNode node) {
    return node.running() && !node.state().hasLeft();
  }

  private static boolean countsMatch(SimNode node, int expected) {
    var state = node.state();
    return state.count(NodeState.ALIVE) == expected && state.count(NodeState.SUSPECT) == 0;
  }

  private static boolean seesCorrectly(SimNode node, SimNode other) {
    var info = node.state().info(other.name());
    return info != null
        && node.sees(other) == NodeState.ALIVE
        && info.address().equals(other.address())
        && node.state().incarnation(other.name()) == other.incarnation();
  }

  /** Describes the first few differences, for a failure message. */
  static String explain(List<SimNode> nodes) {
    var text = new StringBuilder();
    int found = 0;
    for (var node : nodes) {
      for (var other : nodes) {
        boolean differs =
            isMember(node)
                && (isMember(other) ? !seesCorrectly(node, other) : seesAsMember(node, other));
        if (differs && found++ < 5) {
          text.append(node.name()).append(" sees ").append(other.name()).append(" as ");
          text.append(node.sees(other)).append(' ').append(node.state().incarnation(other.name()));
          text.append(isMember(other) ? ", which has " + other.incarnation() : ", which is gone")
              .append("; ");
        }
      }
    }
    return text.append(found).append(" differences").toString();
  }

  private static boolean seesAsMember(SimNode node, SimNode other) {
    var seen = node.sees(other);
    return seen != null && !seen.deadOrLeft();
  }
}
