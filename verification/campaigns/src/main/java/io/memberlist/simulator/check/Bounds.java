package io.memberlist.simulator.check;

import io.memberlist.NodeState;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that a node leaks no records, queued broadcasts, suspicions or timers. */
public final class Bounds implements Invariant {

  /**
   * The timers that any node may have: probe interval, probe timeout, delayed probe, gossip,
   * push/pull, rejoin, pruning, and one spare.
   */
  private static final int PERIODIC_TIMERS = 8;

  private final Set<String> startedNodes = new HashSet<>();

  @Override
  public @Nullable String check(@Nullable NodeSnapshot before, NodeSnapshot after) {
    startedNodes.add(after.name());
    int size = after.rows().size();
    if (size > startedNodes.size()) {
      return after.name()
          + " has "
          + size
          + " records, but only "
          + startedNodes.size()
          + " nodes ever were";
    }
    if (after.queued() > size) {
      return after.name() + " has " + after.queued() + " rumours for " + size + " records";
    }
    if (before == null || before.rows() != after.rows()) {
      long suspects =
          after.rows().values().stream().filter(row -> row.state() == NodeState.SUSPECT).count();
      if (suspects != after.suspicions()) {
        return after.name()
            + " has "
            + after.suspicions()
            + " suspicions for "
            + suspects
            + " suspects";
      }
    }
    int maxTimers = PERIODIC_TIMERS + size + after.suspicions() + 2 * after.awaitedAcks();
    return after.timers() <= maxTimers
        ? null
        : after.name()
            + " has "
            + after.timers()
            + " timers, at most "
            + maxTimers
            + " have an owner";
  }
}
