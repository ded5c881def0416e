package io.memberlist.simulator.campaign;

import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Proxy;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the living members that are declared dead, including paused and unreachable ones. A member
 * counts once per fault, however many nodes declare or report its death, under the rule that gave
 * the first verdict.
 *
 * <p>Only a death whose rule is logged is seen, so campaigns say little about false deaths. The
 * scenario tests cover those.
 */
final class FalseDeaths implements NodeObserver {

  /** A verdict this soon after a restart may be about the process that ran before. */
  private static final long RESTART_NANOS = Duration.ofMinutes(1).toNanos();

  private final SimCluster cluster;
  private final Map<String, Long> byRule = new TreeMap<>();
  private final Map<String, Long> restartedAt = new HashMap<>();
  private final Set<String> countedInThisFault = new HashSet<>();
  private final Set<SimNode> notYetRevived = new HashSet<>();

  FalseDeaths(SimCluster cluster) {
    this.cluster = cluster;
  }

  /** From now on, a member that everybody has taken back can be counted again. */
  void faultBegins() {
    countedInThisFault.clear();
  }

  @Override
  public void action(long now, SimNode node, String what) {
    if (what.equals("start") && node.lives() > 0) {
      restartedAt.put(node.name(), now);
    }
  }

  @Override
  public void log(long now, SimNode node, LogEvent line) {
    var rule = line.attributes().get("rule");
    if (rule == null) {
      return;
    }
    for (var member : cluster.running()) {
      if (member.name().equals(line.attributes().get("node"))
          && isLiving(member, now)
          && !countedInThisFault.contains(member.name())
          && notYetRevived.add(member)) {
        countedInThisFault.add(member.name());
        boolean proxyDied =
            rule.equals("crash") && cluster.network().proxy(member.number()) == Proxy.DOWN;
        byRule.merge(proxyDied ? "crash of its proxy" : rule, 1L, Long::sum);
      }
    }
  }

  private boolean isLiving(SimNode member, long now) {
    var restart = restartedAt.get(member.name());
    return !member.state().hasLeft() && (restart == null || now - restart > RESTART_NANOS);
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Change change && change.kind() == MemberEvent.Kind.JOIN) {
      notYetRevived.removeIf(
          member -> member.name().equals(change.node().name()) && isMemberForAll(member));
    }
  }

  private boolean isMemberForAll(SimNode member) {
    return cluster.running().stream().noneMatch(node -> node.sees(member) == NodeState.DEAD);
  }

  /**
   * Returns the deaths so far by rule: suspicion, pause or crash. A silent member whose proxy has
   * died shows every sign of a crash, and is counted apart as "crash of its proxy".
   */
  Map<String, Long> byRule() {
    return Map.copyOf(byRule);
  }
}
