package io.memberlist.test.internal;

import io.memberlist.Node;
import io.memberlist.test.ClusterNode;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the member list of each node for failure messages. */
public final class Views {

  private Views() {}

  /** Returns one line per node. */
  public static String of(List<? extends ClusterNode> nodes) {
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
