package io.memberlist.research.experiment.watch;

import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.research.experiment.Clusters;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.util.HashMap;
import java.util.Map;

/** Records when members are suspected, and how long it takes until they are declared dead. */
public final class SuspectedTimes implements NodeObserver {

  private final Map<String, Map<String, Long>> suspected = new HashMap<>();
  private final long start;
  private double last = Double.NaN;
  private double longest;

  private SuspectedTimes(long start) {
    this.start = start;
  }

  public static SuspectedTimes of(SimCluster cluster) {
    var times = new SuspectedTimes(cluster.clock().now());
    cluster.observe(times);
    return times;
  }

  /**
   * Returns the seconds from the start of observation to the latest suspect event, or NaN if there
   * was none.
   */
  public double last() {
    return last;
  }

  /**
   * Returns the longest time, in seconds, that a node suspected a member before declaring it dead,
   * or 0 if none did.
   */
  public double longest() {
    return longest;
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (!(event instanceof MemberEvent.Change change)) {
      return;
    }
    var mine = suspected.computeIfAbsent(node.name(), any -> new HashMap<>());
    var name = change.node().name();
    if (change.kind() == Kind.SUSPECT) {
      mine.put(name, now);
      last = Clusters.seconds(start, now);
    } else {
      var since = mine.remove(name);
      if (since != null && change.kind() == Kind.LEAVE && change.node().state() == NodeState.DEAD) {
        longest = Math.max(longest, Clusters.seconds(since, now));
      }
    }
  }
}
