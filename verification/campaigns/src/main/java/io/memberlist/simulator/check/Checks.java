package io.memberlist.simulator.check;

import io.memberlist.internal.core.MemberEvent;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.node.StepObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariants after every step of every node. A violation ends the run with a {@code
 * SimulationFailure}.
 */
public final class Checks implements StepObserver {

  private static final class LastSeen {
    private long version = -1;
    private @Nullable NodeSnapshot snapshot;
  }

  private final SimCluster cluster;
  private final List<Invariant> invariants;
  private final Map<SimNode, LastSeen> lastSeen = new HashMap<>();
  private long steps;

  private Checks(SimCluster cluster, List<Invariant> invariants) {
    this.cluster = cluster;
    this.invariants = invariants;
  }

  /** Checks all built-in invariants on a cluster that has not been started yet. */
  public static Checks watch(SimCluster cluster) {
    return watch(
        cluster,
        List.of(
            new IncarnationNeverFalls(),
            new RevivalNeedsReason(),
            new AddressKept(),
            new SelfIsAlive(),
            new NothingInvented(),
            new EventsTellTheTable(),
            new Bounds()));
  }

  /** Checks the given invariants on a cluster that has not been started yet. */
  public static Checks watch(SimCluster cluster, List<Invariant> invariants) {
    var checks = new Checks(cluster, new ArrayList<>(invariants));
    cluster.observe(checks);
    return checks;
  }

  /** Returns the number of steps checked so far. */
  public long steps() {
    return steps;
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Change change) {
      for (var invariant : invariants) {
        require(invariant.event(node.name(), node.lives(), change));
      }
    }
  }

  @Override
  public void stepped(long now, SimNode node) {
    if (!node.running()) {
      return;
    }
    steps++;
    var previous = lastSeen.computeIfAbsent(node, any -> new LastSeen());
    var before =
        previous.snapshot != null && previous.snapshot.life() == node.lives()
            ? previous.snapshot
            : null;
    var after =
        before != null && previous.version == node.version()
            ? NodeSnapshot.withRows(node, before.rows())
            : NodeSnapshot.of(node);
    for (var invariant : invariants) {
      require(invariant.check(before, after));
    }
    previous.version = node.version();
    previous.snapshot = after;
  }

  private void require(@Nullable String violation) {
    if (violation != null) {
      throw cluster.failure(violation);
    }
  }
}
