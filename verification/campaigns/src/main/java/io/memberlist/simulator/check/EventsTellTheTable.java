package io.memberlist.simulator.check;

import io.memberlist.internal.core.MemberEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the events about each node come in order (join, updates, leave), and that replaying
 * them yields the member list.
 */
public final class EventsTellTheTable implements Invariant {

  private final Map<String, Set<String>> membersByEvents = new HashMap<>();
  private final Map<String, Integer> sessions = new HashMap<>();

  @Override
  public @Nullable String event(String node, int life, MemberEvent.Change event) {
    Integer before = sessions.put(node, life);
    if (before != null && before != life) {
      membersByEvents.remove(node);
    }
    var members = membersByEvents.computeIfAbsent(node, name -> new TreeSet<>());
    var subject = event.node().name();
    boolean inOrder =
        switch (event.kind()) {
          case JOIN -> members.add(subject);
          case LEAVE -> members.remove(subject);
          case UPDATE, SUSPECT, RECOVER -> members.contains(subject);
          case REAP -> !members.contains(subject);
        };
    return inOrder
        ? null
        : node + " is told " + event.kind() + " of " + subject + " at the wrong time";
  }

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    if (before != null && before.rows() == after.rows()) {
      return null;
    }
    var notified = membersByEvents.getOrDefault(after.name(), Set.of());
    int members = 0;
    for (var row : after.rows().values()) {
      if (row.isMember()) {
        members++;
        if (!notified.contains(row.info().name())) {
          return after.name() + " was never told of " + row.info().name();
        }
      }
    }
    return members == notified.size()
        ? null
        : after.name() + " was told of " + notified + ", more than it has";
  }
}
