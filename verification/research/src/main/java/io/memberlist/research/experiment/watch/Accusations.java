package io.memberlist.research.experiment.watch;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.research.experiment.Clusters;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts suspicions, declared deaths and rejoins across a cluster. */
public final class Accusations implements NodeObserver {

  private final Set<String> disturbed;
  private final Map<String, Verdict> verdicts = new LinkedHashMap<>();
  private final Map<String, Verdict> latest = new HashMap<>();
  private long failedProbes;
  private long suspicions;
  private long falseDeaths;
  private long falseDeathsOutside;
  private long deaths;
  private long revivals;

  /**
   * The times of one false death: its first report by a healthy node, and the last rejoin that a
   * healthy node saw (-1 if none).
   */
  private static final class Verdict {
    private final long first;
    private long last = -1;

    private Verdict(long first) {
      this.first = first;
    }
  }

  private Accusations(Collection<SimNode> disturbed) {
    this.disturbed = disturbed.stream().map(SimNode::name).collect(Collectors.toSet());
  }

  /**
   * Starts counting. {@code disturbed} lists the nodes that the experiment impairs; all others
   * count as healthy.
   */
  public static Accusations of(SimCluster cluster, Collection<SimNode> disturbed) {
    var accusations = new Accusations(disturbed);
    cluster.observe(accusations);
    return accusations;
  }

  /** Returns how many probes failed and made the prober suspect its target. */
  public long failedProbes() {
    return failedProbes;
  }

  /** Returns the number of suspect events, summed over all nodes. */
  public long suspicions() {
    return suspicions;
  }

  /** Returns how often any node declared a healthy member dead (FP in reports). */
  public long falseDeaths() {
    return falseDeaths;
  }

  /** Returns how often a healthy node declared a healthy member dead (FP− in reports). */
  public long falseDeathsOutside() {
    return falseDeathsOutside;
  }

  /**
   * Returns the number of distinct false deaths that healthy nodes reported. Each member and
   * incarnation counts once, however many nodes reported it.
   */
  public long wrongVerdicts() {
    return verdicts.size();
  }

  /**
   * Returns the longest time, in seconds, from the first report of a false death until the last
   * healthy node saw the member rejoin. Returns NaN if there was no such rejoin.
   */
  public double slowestClearing() {
    return verdicts.values().stream()
        .filter(verdict -> verdict.last >= 0)
        .mapToDouble(verdict -> Clusters.seconds(verdict.first, verdict.last))
        .max()
        .orElse(Double.NaN);
  }

  /** Returns how often any node declared another member dead, rightly or not. */
  public long deaths() {
    return deaths;
  }

  /** Returns how often any node saw another member join or rejoin. */
  public long revivals() {
    return revivals;
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Change change && !change.node().name().equals(node.name())) {
      count(now, node, change);
    }
  }

  private void count(long now, SimNode node, MemberEvent.Change change) {
    boolean disturbedObserver = disturbed.contains(node.name());
    if (change.kind() == Kind.SUSPECT) {
      suspicions++;
    } else if (change.kind() == Kind.JOIN) {
      revivals++;
      var verdict = latest.get(change.node().name());
      if (verdict != null && !disturbedObserver) {
        verdict.last = now;
      }
    } else if (change.kind() == Kind.LEAVE && change.node().state() == NodeState.DEAD) {
      deaths++;
      if (!disturbed.contains(change.node().name())) {
        falseDeaths++;
        if (!disturbedObserver) {
          falseDeathsOutside++;
          believed(now, change.node());
        }
      }
    }
  }

  private void believed(long now, Node accused) {
    var key = accused.name() + '/' + accused.incarnation();
    latest.put(accused.name(), verdicts.computeIfAbsent(key, any -> new Verdict(now)));
  }

  @Override
  public void log(long now, SimNode node, LogEvent line) {
    if (line.text().startsWith("Suspecting ")) {
      failedProbes++;
    }
  }

  /**
   * Counts the running nodes that do not list a member as alive, summed over all running members
   * that match {@code seen}.
   */
  public static long notAlive(SimCluster cluster, Predicate<SimNode> seen) {
    var running = cluster.running();
    long number = 0;
    for (var subject : running) {
      if (seen.test(subject)) {
        number += running.stream().filter(node -> node.sees(subject) != NodeState.ALIVE).count();
      }
    }
    return number;
  }
}
