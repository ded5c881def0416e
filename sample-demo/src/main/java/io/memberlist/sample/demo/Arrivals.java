package io.memberlist.sample.demo;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells the join of a member from a newcomer's first sight of it. A node reports both alike, but
 * only the join is news that spreads.
 */
final class Arrivals {

  /** When each member started or was first seen, as a {@link System#nanoTime()}. */
  private final Map<String, Long> arrived = new HashMap<>();

  /** The members that each node of this process has met since it started. */
  private final Map<String, Set<String>> met = new HashMap<>();

  /** Records that a node of this process has started again, and so knows nobody. */
  void restarted(String node, long nanos) {
    arrived.put(node, nanos);
    met.remove(node);
  }

  /** Records that a node has reported a member's join, and returns whether that was news. */
  boolean isNews(String node, String member, long nanos) {
    long since = arrived.computeIfAbsent(member, _ -> nanos);
    boolean firstSight = met.computeIfAbsent(node, _ -> new HashSet<>()).add(member);
    boolean wasThereBefore = since - arrived.getOrDefault(node, since) < 0;
    return !node.equals(member) && !(firstSight && wasThereBefore);
  }
}
