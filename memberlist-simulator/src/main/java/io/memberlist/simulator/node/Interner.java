package io.memberlist.simulator.node;

import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.table.NodeInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * One copy of what a node announces for all tables of a run, and of the last rumour about it for
 * all queues: a thousand nodes know a million members, of which a thousand are different.
 */
final class Interner {

  private final Map<String, NodeInfo> infos = new HashMap<>();
  private final Map<String, NamedBroadcast> broadcasts = new HashMap<>();

  /** The copy that others have; this one, if they have another announcement or none. */
  NodeInfo intern(NodeInfo announced) {
    var existing = infos.get(announced.name());
    if (existing != null && same(existing, announced)) {
      return existing;
    }
    infos.put(announced.name(), announced);
    return announced;
  }

  /** The copy that others send; this one, if they send another rumour about that node or none. */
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
