package io.memberlist.test;

import io.memberlist.Node;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the member list of each node for failure messages. */
final class Views {

  private Views() {}

  /** Returns one line per node. */
  static String of(List<? extends ClusterNode> nodes) {
    return nodes.stream()
        .map(node -> "\n  " + (node.running() ? line(node) : node.name() + " is not running"))
        .collect(Collectors.joining());
  }

  private static String line(ClusterNode node) {
    return node.memberlist().allNodes().stream()
        .map(Node::toString)
        .sorted()
        .collect(Collectors.joining(", ", node.name() + " sees ", ""));
  }
}
