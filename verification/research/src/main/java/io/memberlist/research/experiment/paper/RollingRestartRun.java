package io.memberlist.research.experiment.paper;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.research.experiment.Clusters;
import io.memberlist.research.experiment.SampleStatistics;
import io.memberlist.research.experiment.paper.RollingRestart.Identity;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimJoin;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restarts every member once, in random order, and records what the other nodes see.
 *
 * <p>The next restart is scheduled once all nodes that are not restarting list the restarted member
 * as alive, or a minute after its start. A restart counts as finished only when all running nodes,
 * even restarting ones, list the member as alive.
 */
final class RollingRestartRun implements NodeObserver {

  private static final Duration STEP = Duration.ofMillis(10);
  private static final int LOOKS_A_SECOND = 100;
  private static final Duration SETTLED = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /**
   * How long to wait for convergence after the last graceful restart. This allows for a probe
   * round, an unconfirmed suspicion's timeout and a state exchange.
   */
  private static final Duration AFTERWARDS = Duration.ofMinutes(10);

  private static final int SEEDS = 3;

  private final SimCluster cluster;
  private final SimRandom random;
  private final boolean graceful;
  private final Identity identity;
  private final Duration pause;
  private final Duration wait;
  private final int atATime;
  private final ArrayDeque<SimNode> left;
  private final Map<SimNode, Restart> active = new LinkedHashMap<>();
  private final Map<SimNode, Restart> unfinished = new LinkedHashMap<>();
  private final Map<String, Restart> byName = new HashMap<>();
  private final List<Double> gone = new ArrayList<>();
  private final List<Double> back = new ArrayList<>();
  private final List<Double> leaves = new ArrayList<>();
  private final List<Double> joins = new ArrayList<>();
  private int uneven;
  private int onceEach;
  private int settled;
  private int falseDeaths;
  private int conflicts;
  private int mostMissing;
  private int looks;
  private int lost;
  private long lastStart;
  private double complete = Double.NaN;

  RollingRestartRun(
      SimCluster cluster,
      SimRandom random,
      boolean graceful,
      Identity identity,
      Duration pause,
      Duration wait,
      int atATime) {
    this.cluster = cluster;
    this.random = random;
    this.graceful = graceful;
    this.identity = identity;
    this.pause = pause;
    this.wait = wait;
    this.atATime = atATime;
    left = new ArrayDeque<>(RandomSelection.of(cluster.nodes(), cluster.size(), random));
  }

  /**
   * Restarts all members. After graceful restarts, also waits a limited time for all nodes to list
   * each other.
   */
  void run() {
    cluster.observe(this);
    int all = left.size();
    for (int i = 0; i < atATime; i++) {
      next();
    }
    while (settled < all || graceful && Double.isNaN(complete) && patient()) {
      cluster.run(STEP);
      List.copyOf(active.values()).forEach(Restart::look);
      unfinished.values().removeIf(Restart::isBackAtAll);
      look();
    }
  }

  private boolean patient() {
    return cluster.clock().now() - lastStart < AFTERWARDS.toNanos();
  }

  private void next() {
    var node = left.poll();
    if (node != null) {
      new Restart(node).begin();
    }
  }

  private void look() {
    boolean sampled = ++looks % LOOKS_A_SECOND == 0;
    for (var node : cluster.nodes()) {
      if (!node.running() || active.containsKey(node)) {
        continue;
      }
      int missing = cluster.size() - node.state().members();
      mostMissing = Math.max(mostMissing, missing);
      if (missing > 0 && sampled) {
        lost = Math.max(lost, lostBy(node));
      }
    }
    if (left.isEmpty() && active.isEmpty() && Double.isNaN(complete) && allSeeAll()) {
      complete = Clusters.seconds(lastStart, cluster.clock().now());
    }
  }

  private boolean allSeeAll() {
    return cluster.nodes().stream()
        .allMatch(node -> node.running() && node.state().count(NodeState.ALIVE) == cluster.size());
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Conflict) {
      conflicts++;
    } else if (event instanceof MemberEvent.Change change
        && !change.node().name().equals(node.name())) {
      var restart = byName.get(change.node().name());
      if (restart != null) {
        restart.count(node, change);
      }
      if (change.kind() == Kind.LEAVE && change.node().state() == NodeState.DEAD) {
        falseDeaths += present(change.node()) ? 1 : 0;
      }
    }
  }

  /**
   * Counts the members missing from the observer's list, except restarting and suspected ones. A
   * joining node does not learn of suspected members.
   */
  private int lostBy(SimNode observer) {
    return (int)
        cluster.nodes().stream()
            .filter(this::steady)
            .filter(node -> isMissing(observer.sees(node)))
            .filter(node -> cluster.running().stream().noneMatch(each -> suspects(each, node)))
            .count();
  }

  private static boolean isMissing(@Nullable NodeState state) {
    return state == null || state.deadOrLeft();
  }

  private static boolean suspects(SimNode observer, SimNode node) {
    return observer.sees(node) == NodeState.SUSPECT;
  }

  /** Returns whether the node is running and its restart has finished or not yet begun. */
  private boolean steady(SimNode node) {
    return node.running() && !active.containsKey(node) && !unfinished.containsKey(node);
  }

  /**
   * Returns whether the member declared dead is in fact running at that address and is not
   * restarting.
   */
  private boolean present(Node declaredDead) {
    return cluster.nodes().stream()
        .filter(this::steady)
        .anyMatch(node ->
            node.name().equals(declaredDead.name())
                && node.address().toString().equals(declaredDead.addressText()));
  }

  /** One restart of one member. */
  private final class Restart {
    private final SimNode node;
    private final String name;
    private final long stop = cluster.clock().now();
    private final Map<SimNode, Integer> lives = new HashMap<>();
    private final Map<SimNode, int[]> seen = new HashMap<>();
    private boolean known;
    private @Nullable SimNode lastToAgree;
    private SimJoin join = new SimJoin();
    private long start = -1;

    private Restart(SimNode node) {
      this.node = node;
      this.name = node.name();
      for (var other : others()) {
        lives.put(other, other.lives());
        seen.put(other, new int[2]);
      }
    }

    private List<SimNode> others() {
      return cluster.nodes().stream().filter(this::isOther).toList();
    }

    private boolean isOther(SimNode other) {
      return other != node && other.running() && !active.containsKey(other);
    }

    private void begin() {
      active.put(node, this);
      byName.put(name, this);
      if (graceful) {
        var leave = node.leave();
        cluster.clock().after(STEP, () -> killWhen(leave::done));
      } else {
        kill();
      }
    }

    private void killWhen(BooleanSupplier done) {
      if (done.getAsBoolean()) {
        kill();
      } else {
        cluster.clock().after(STEP, () -> killWhen(done));
      }
    }

    private void kill() {
      node.kill();
      cluster.clock().after(pause, this::start);
    }

    private void start() {
      if (identity == Identity.NEW_ADDRESS) {
        node.move(cluster.newAddress());
      } else if (identity == Identity.NEW_NAME) {
        node.reconfigure(c -> c.name(name.replace('n', 'm')));
        byName.put(node.name(), this);
      }
      start = cluster.clock().now();
      lastStart = start;
      node.start();
      int seeds = Math.min(SEEDS, others().size());
      join = node.join(RandomSelection.of(others(), seeds, random).toArray(SimNode[]::new));
    }

    /** Checks the progress of this restart; called every 10 ms. */
    private void look() {
      long now = cluster.clock().now();
      if (start < 0) {
        if (!known && all(this::isOther, this::seesGone)) {
          known = true;
          gone.add(Clusters.seconds(stop, now));
        }
      } else if (isBack()) {
        back.add(Clusters.seconds(start, now));
        end();
      } else if (now - start > PATIENCE.toNanos()) {
        end();
      }
    }

    private boolean isBack() {
      return join.done() && all(this::isOther, this::seesBack);
    }

    /**
     * Returns whether the join is done and all running nodes, even restarting ones, list the member
     * as alive again.
     */
    private boolean isBackAtAll() {
      return join.done() && all(other -> other != node && other.running(), this::seesBack);
    }

    /**
     * Returns whether every node that matches {@code asked} also matches {@code agrees}. The node
     * that last disagreed is tested first, because this runs 100 times a second.
     */
    private boolean all(Predicate<SimNode> asked, Predicate<SimNode> agrees) {
      if (lastToAgree != null && asked.test(lastToAgree) && !agrees.test(lastToAgree)) {
        return false;
      }
      for (var other : cluster.nodes()) {
        if (asked.test(other) && !agrees.test(other)) {
          lastToAgree = other;
          return false;
        }
      }
      return true;
    }

    private boolean seesGone(SimNode other) {
      var state = other.state().state(name);
      return state == null || state.deadOrLeft();
    }

    private boolean seesBack(SimNode other) {
      var info = other.state().info(node.name());
      return info != null
          && other.sees(node) == NodeState.ALIVE
          && info.address().equals(node.address())
          && other.state().incarnation(node.name()) == node.incarnation();
    }

    private void end() {
      active.remove(node);
      unfinished.put(node, this);
      cluster.clock().after(wait, RollingRestartRun.this::next);
      cluster.clock().after(SETTLED, this::settle);
    }

    private void count(SimNode observer, MemberEvent.Change change) {
      var counts = seen.get(observer);
      if (counts != null && change.kind() == Kind.LEAVE) {
        counts[0]++;
      } else if (counts != null && change.kind() == Kind.JOIN) {
        counts[1]++;
      }
    }

    /**
     * Records how many leaves and joins of the restarted member each node saw, if that node ran
     * throughout.
     */
    private void settle() {
      settled++;
      lives.forEach((other, life) -> {
        if (other.running() && other.lives() == life && !active.containsKey(other)) {
          var counts = seen.getOrDefault(other, new int[2]);
          leaves.add((double) counts[0]);
          joins.add((double) counts[1]);
          uneven += counts[0] == counts[1] ? 0 : 1;
          onceEach += counts[0] == 1 && counts[1] == 1 ? 1 : 0;
        }
      });
    }
  }

  private static SampleStatistics of(List<Double> values) {
    return new SampleStatistics(values.stream().mapToDouble(Double::doubleValue).toArray());
  }

  /**
   * Returns the seconds from a member's leave or kill until the other nodes had removed it. Omits
   * members that started again before that.
   */
  SampleStatistics gone() {
    return of(gone);
  }

  /**
   * Returns the seconds from a member's start until the other nodes listed it as alive. Omits
   * restarts that took over 60 s.
   */
  SampleStatistics back() {
    return of(back);
  }

  /** Returns the number of leave events per restart and observing node. */
  SampleStatistics leaves() {
    return of(leaves);
  }

  /** Returns the number of join events per restart and observing node. */
  SampleStatistics joins() {
    return of(joins);
  }

  /**
   * Returns how often an observing node saw unequal numbers of joins and leaves for one restart.
   */
  int uneven() {
    return uneven;
  }

  /**
   * Returns the fraction of cases in which an observing node saw exactly one leave and one join for
   * a restart.
   */
  double onceEach() {
    return (double) onceEach / leaves.size();
  }

  /** Returns how often a node declared a member dead that was running and not restarting. */
  int falseDeaths() {
    return falseDeaths;
  }

  int conflicts() {
    return conflicts;
  }

  /** Returns the most members missing at once from the list of a node that was not restarting. */
  int mostMissing() {
    return mostMissing;
  }

  /**
   * Returns the most members that one node lacked at once although they were neither restarting nor
   * suspected. Sampled once a second.
   */
  int lost() {
    return lost;
  }

  /**
   * Returns the seconds from the last start until every node listed all members as alive. Returns
   * NaN if the run ended first: it waits 10 minutes after graceful restarts, and 10 s after others.
   */
  double complete() {
    return complete;
  }
}
