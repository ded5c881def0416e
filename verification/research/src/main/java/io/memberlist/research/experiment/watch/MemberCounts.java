package io.memberlist.research.experiment.watch;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Samples the size of the observed nodes' member lists once a second. */
public final class MemberCounts {

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final SimCluster cluster;
  private final List<SimNode> observers;
  private final Set<Integer> sizes = new HashSet<>();
  private final List<Integer> agreed = new ArrayList<>();
  private int least = Integer.MAX_VALUE;
  private int seconds;

  private MemberCounts(SimCluster cluster, List<SimNode> observers) {
    this.cluster = cluster;
    this.observers = observers;
  }

  /** Creates a sampler for all nodes except those in {@code without}. */
  public static MemberCounts of(SimCluster cluster, Collection<SimNode> without) {
    return new MemberCounts(
        cluster, cluster.nodes().stream().filter(node -> !without.contains(node)).toList());
  }

  /** Runs the cluster for the given time, sampling once a second. */
  public void run(Duration time) {
    long end = cluster.clock().now() + time.toNanos();
    while (cluster.clock().now() < end) {
      cluster.run(SECOND);
      look();
    }
  }

  private void look() {
    seconds++;
    var now = new HashSet<Integer>();
    observers.forEach(node -> now.add(node.state().members()));
    now.forEach(size -> least = Math.min(least, size));
    sizes.addAll(now);
    if (now.size() == 1) {
      agreed.add(now.iterator().next());
    } else {
      agreed.add(-1);
    }
  }

  /** Returns the smallest member count that any observed node reported. */
  public int least() {
    return least;
  }

  /** Returns how many different member counts were reported. */
  public int distinct() {
    return sizes.size();
  }

  /** Returns the fraction of the time in which the observed nodes reported the same count. */
  public double agreement() {
    return agreed.stream().filter(size -> size >= 0).count() / (double) seconds;
  }

  /**
   * Returns whether the observed nodes reported the same, unchanging count during the final {@code
   * lastSeconds}.
   */
  public boolean stable(int lastSeconds) {
    var last = new HashSet<>(agreed.subList(Math.max(0, seconds - lastSeconds), seconds));
    return last.size() == 1 && !last.contains(-1);
  }
}
