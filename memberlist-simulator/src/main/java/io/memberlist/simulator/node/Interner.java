package io.memberlist.simulator.node;

import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.table.NodeInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Deduplicates node data and broadcasts across the nodes of a run. A thousand nodes hold a million
 * records, of which only a thousand differ.
 */
final class Interner {

  private final Map<String, NodeInfo> infos = new HashMap<>();
  private final Map<String, NamedBroadcast> broadcasts = new HashMap<>();

  /** Returns the latest instance for this node if it is equal, and otherwise remembers this one. */
  NodeInfo intern(NodeInfo announced) {
    var existing = infos.get(announced.name());
    if (existing != null && same(existing, announced)) {
      return existing;
    }
    infos.put(announced.name(), announced);
    return announced;
  }

  /**
   * Returns the latest broadcast about this node if it is equal, and otherwise remembers this one.
   */
  NamedBroadcast intern(NamedBroadcast broadcast) {
    var existing = broadcasts.get(broadcast.name());
    if (existing != null && Arrays.equals(existing.message(), broadcast.message())) {
      return existing;
    }
    broadcasts.put(broadcast.name(), broadcast);
    return broadcast;
  }

  private static boolean same(NodeInfo one, NodeInfo other) {
    return one.address().equals(other.address())
        && Arrays.equals(one.meta(), other.meta())
        && Arrays.equals(one.versions(), other.versions());
  }
}
