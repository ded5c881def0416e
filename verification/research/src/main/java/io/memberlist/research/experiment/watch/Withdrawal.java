package io.memberlist.research.experiment.watch;

import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.research.experiment.Clusters;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.node.StepObserver;
import java.util.HashSet;
import java.util.Set;

/**
 * Measures how long a member that is wrongly suspected or declared dead takes to refute that, and
 * how long the refutation takes to reach all nodes.
 */
public final class Withdrawal implements StepObserver {

  private final SimNode accused;
  private final int before;
  private final long start;
  private final Set<SimNode> waiting;
  private long told = -1;
  private long cleared = -1;
  private int failedProbes;
  private int suspicions;
  private int deaths;

  private Withdrawal(SimCluster cluster, SimNode accused) {
    this.accused = accused;
    before = accused.incarnation();
    start = cluster.clock().now();
    waiting = new HashSet<>(cluster.running());
  }

  /** Starts observing. Call it just before the member is accused. */
  public static Withdrawal of(SimCluster cluster, SimNode accused) {
    var withdrawal = new Withdrawal(cluster, accused);
    cluster.observe(withdrawal);
    return withdrawal;
  }

  /**
   * Returns whether every node has listed the accused member as alive with a higher incarnation.
   */
  public boolean complete() {
    return waiting.isEmpty();
  }

  /** Returns the seconds until the accused member raised its incarnation, or NaN if it has not. */
  public double told() {
    return seconds(told);
  }

  /** Returns the seconds until all nodes had the refutation, or NaN if some still lack it. */
  public double cleared() {
    return seconds(cleared);
  }

  private double seconds(long moment) {
    return moment < 0 ? Double.NaN : Clusters.seconds(start, moment);
  }

  /** Returns how many real probes ended with a suspicion of the accused member. */
  public int failedProbes() {
    return failedProbes;
  }

  /** Returns how often a node began to suspect the accused member. */
  public int suspicions() {
    return suspicions;
  }

  /** Returns how often a node declared the accused member dead. */
  public int deaths() {
    return deaths;
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Change change && change.node().name().equals(accused.name())) {
      suspicions += change.kind() == Kind.SUSPECT ? 1 : 0;
      deaths += change.kind() == Kind.LEAVE ? 1 : 0;
    }
  }

  @Override
  public void log(long now, SimNode node, LogEvent line) {
    if (line.text().startsWith("Suspecting " + accused.name())) {
      failedProbes++;
    }
  }

  @Override
  public void stepped(long now, SimNode node) {
    if (waiting.contains(node)
        && node.state().incarnation(accused.name()) > before
        && node.sees(accused) == NodeState.ALIVE) {
      waiting.remove(node);
      told = node == accused ? now : told;
      cleared = waiting.isEmpty() ? now : cleared;
    }
  }
}
