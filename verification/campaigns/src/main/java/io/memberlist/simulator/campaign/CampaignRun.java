package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimulationFailure;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.check.Checks;
import io.memberlist.simulator.check.Coverage;
import io.memberlist.simulator.time.SimRandom;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of a campaign: the nodes start and join, suffer random faults, and must then converge in
 * time. The seed and the maximum cluster size determine the whole run.
 */
public final class CampaignRun {

  /** The default maximum cluster size. */
  public static final int MOST_NODES = 64;

  private static final Duration STABLE_PERIOD = Duration.ofSeconds(15);
  private static final Duration START_WINDOW = Duration.ofSeconds(10);

  private final long seed;
  private final int maxNodes;
  private final @Nullable Variant variant;
  private final CampaignPlan plan;
  private final SimCluster cluster;
  private final Coverage coverage = new Coverage();
  private final FalseDeaths falseDeaths;
  private final Checks checks;
  private final SimRandom random;
  private final Restarts restarts;
  private final CampaignFaults faults;
  private final Middleboxes middleboxes;
  private final Workload workload;

  private CampaignRun(long seed, int maxNodes, @Nullable Variant variant, @Nullable Writer events) {
    this.seed = seed;
    this.maxNodes = maxNodes;
    this.variant = variant;
    plan = CampaignPlan.of(seed, maxNodes, variant);
    cluster = plan.cluster(seed);
    if (events != null) {
      EventLog.of(cluster, events);
    }
    cluster.observe(coverage);
    falseDeaths = new FalseDeaths(cluster);
    cluster.observe(falseDeaths);
    checks = Checks.watch(cluster);
    random = new SimRandom(seed, -3);
    restarts = new Restarts(cluster, random);
    faults = new CampaignFaults(cluster, plan, coverage, restarts, falseDeaths, random);
    middleboxes = new Middleboxes(cluster, falseDeaths, new SimRandom(seed, -5));
    workload = new Workload(cluster, restarts, new SimRandom(seed, -4));
  }

  /** Runs a campaign with the protocol variant that the seed chooses. */
  public static CampaignResult run(long seed, int maxNodes, @Nullable Writer events) {
    return run(seed, maxNodes, null, events);
  }

  /**
   * Runs a campaign.
   *
   * @param maxNodes the maximum cluster size, at least 2
   * @param variant the protocol variant, or null to let the seed decide
   * @param events receives the event log, or null for none
   * @throws SimulationFailure if a check fails; its message says how to replay the run
   */
  public static CampaignResult run(
      long seed, int maxNodes, @Nullable Variant variant, @Nullable Writer events) {
    var run = new CampaignRun(seed, maxNodes, variant, events);
    try {
      return run.run();
    } catch (SimulationFailure e) {
      throw run.withReplayHint(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException | Error e) {
      throw run.withReplayHint("unexpected " + e, e);
    }
  }

  private SimulationFailure withReplayHint(String what, Throwable cause) {
    var options =
        (maxNodes == MOST_NODES ? "" : " --nodes " + maxNodes)
            + (variant == null ? "" : " --variant " + variant);
    var failure =
        cluster.failure(
            what
                + "\n  "
                + plan
                + "\n  replay: memberlist-cli simulate replay --seed "
                + seed
                + options);
    failure.initCause(cause);
    return failure;
  }

  private CampaignResult run() {
    start();
    faults.begin();
    middleboxes.begin();
    workload.begin();
    cluster.run(plan.stormy());
    faults.end();
    middleboxes.end();
    workload.end();
    long faultsEndedAt = cluster.clock().now();
    cluster.runUntil(this::noNodeIsStalledOrLeaving, Duration.ofMinutes(2));
    if (!plan.improved() && (faults.split() || middleboxes.used() || restarts.restarted())) {
      joinAgain();
      cluster.clock().after(plan.pruneTime(), this::joinOnceMore);
    }
    var convergence = awaitStableConvergence(faultsEndedAt);
    workload.checkLeaveAndRejoin();
    cluster.awaitConverged(plan.convergenceBound());
    workload.check();
    var deaths = falseDeaths.byRule();
    workload.checkTimeoutAgainstPausedPeer();
    coverage.refutations(cluster.nodes());
    return new CampaignResult(
        seed,
        plan.nodes(),
        cluster.hash(),
        cluster.network().delivered(),
        checks.steps(),
        Duration.ofNanos(cluster.clock().now()),
        convergence,
        plan.convergenceBound(),
        deaths,
        coverage);
  }

  /** Waits until all views agree and stay so, because a late suspicion may still be spreading. */
  private Duration awaitStableConvergence(long faultsEndedAt) {
    long end = cluster.clock().now() + plan.convergenceBound().toNanos();
    while (true) {
      cluster.awaitConverged(Duration.ofNanos(end - cluster.clock().now()));
      long now = cluster.clock().now();
      cluster.run(STABLE_PERIOD);
      if (cluster.converged()) {
        return Duration.ofNanos(now - faultsEndedAt);
      }
    }
  }

  private void start() {
    cluster.node(0).start();
    for (int i = 1; i < cluster.size(); i++) {
      var node = cluster.node(i);
      var at = Duration.ofNanos(random.between(0, START_WINDOW.toNanos()));
      cluster
          .clock()
          .after(at, () -> restarts.start(node, List.of(cluster.node(0).address().toString())));
    }
    cluster.run(START_WINDOW.multipliedBy(2));
  }

  private boolean noNodeIsStalledOrLeaving() {
    return cluster.nodes().stream()
        .noneMatch(node -> node.running() && (node.stopped() || node.state().hasLeft()));
  }

  /** Rejoins the nodes, as an operator would after a partition that does not heal by itself. */
  private void joinAgain() {
    var running = cluster.running();
    for (var node : running.subList(Math.min(1, running.size()), running.size())) {
      node.joinUntilReached(running.getFirst());
    }
  }

  /** Rejoins once more, in case a dead record still held a name the first time. */
  private void joinOnceMore() {
    if (!cluster.converged()) {
      joinAgain();
    }
  }
}
