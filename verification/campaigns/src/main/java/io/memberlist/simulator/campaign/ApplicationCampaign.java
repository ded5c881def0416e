package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimulationFailure;
import io.memberlist.simulator.Variant;
import io.memberlist.simulator.check.Coverage;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One seeded run of an application on every node of a cluster. The processes start within 10 s and
 * get 20 s more to settle. Then a fault begins every few seconds, for 20 to 120 s. After that, the
 * member lists must agree again. With a negative seed the machines are in three zones, so that the
 * delays of their links differ.
 *
 * <pre>{@code
 * ApplicationCampaign.run(seed, 8, EnumSet.allOf(Fault.class), MyScenario::new);
 * }</pre>
 */
public final class ApplicationCampaign {

  private static final Duration START_WINDOW = Duration.ofSeconds(10);
  private static final Duration FIRST_FAULT = Duration.ofSeconds(30);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);
  private static final Duration STABLE_PERIOD = Duration.ofSeconds(15);

  private final CampaignPlan plan;
  private final SimCluster cluster;
  private final List<Fault> kinds;
  private final SimRandom random;
  private final Outages outages;
  private final Middleboxes middleboxes;
  private final Scenario scenario;
  private final Deployment deployment;
  private final ProcessFaults processes;
  private boolean faultsEnded;

  private ApplicationCampaign(
      CampaignPlan plan, long seed, Set<Fault> faults, Function<SimCluster, Scenario> scenarios) {
    this.plan = plan;
    cluster = plan.cluster(seed);
    kinds = faults.stream().filter(kind -> kind != Fault.WRONG_CLOCKS).sorted().toList();
    random = new SimRandom(seed, -3);
    outages = new Outages(cluster, plan, new Coverage(), random);
    middleboxes = new Middleboxes(cluster, new FalseDeaths(cluster), random);
    scenario = scenarios.apply(cluster);
    deployment = new Deployment(cluster, scenario);
    processes = new ProcessFaults(cluster, deployment, random);
  }

  /** Runs a campaign with all additions to the protocol. */
  public static <S extends Scenario> S run(
      long seed, int maxNodes, Set<Fault> faults, Function<SimCluster, S> scenario) {
    return run(seed, maxNodes, Variant.IMPROVED, faults, scenario);
  }

  /**
   * Runs a campaign.
   *
   * @param maxNodes the maximum cluster size, at least 2
   * @param variant the protocol variant, or null to let the seed decide
   * @param faults the kinds to choose from; none for a calm run
   * @param scenario creates the scenario for a cluster that has not been started. The cluster has
   *     the true time, the network, and observers of all that the nodes see and suffer.
   * @return the scenario, with whatever it has measured
   * @throws SimulationFailure if a check fails; its message names the seed
   */
  @SuppressWarnings("unchecked") // The campaign's scenario is the one that the function returned.
  public static <S extends Scenario> S run(
      long seed,
      int maxNodes,
      @Nullable Variant variant,
      Set<Fault> faults,
      Function<SimCluster, S> scenario) {
    var plan =
        CampaignPlan.of(seed, maxNodes, variant)
            .forApplication(faults.contains(Fault.WRONG_CLOCKS));
    var campaign = new ApplicationCampaign(plan, seed, faults, scenario::apply);
    try {
      campaign.run();
    } catch (RuntimeException | Error e) {
      var failure = campaign.cluster.failure(e + "\n  " + plan + "\n  faults: " + faults);
      failure.initCause(e);
      throw failure;
    }
    return (S) campaign.scenario;
  }

  private void run() {
    var clock = cluster.clock();
    deployment.launch(cluster.node(0));
    for (var machine : cluster.nodes().subList(1, cluster.size())) {
      clock.at(random.between(0, START_WINDOW.toNanos()), () -> deployment.launch(machine));
    }
    check();
    var stormEnd = FIRST_FAULT.plus(plan.stormy());
    clock.at(FIRST_FAULT.toNanos(), this::nextFault);
    clock.at(stormEnd.toNanos(), this::endFaults);
    clock.runUntil(stormEnd.toNanos());
    cluster.runUntil(
        () -> processes.settled() && deployment.running().stream().noneMatch(Instance::stalled),
        Duration.ofMinutes(5));
    awaitStableConvergence();
    scenario.checkAtEnd();
  }

  private void check() {
    cluster.clock().after(CHECK_INTERVAL, this::check);
    scenario.check();
  }

  private void nextFault() {
    if (faultsEnded || kinds.isEmpty()) {
      return;
    }
    cluster.clock().after(Duration.ofMillis(random.between(0, 5000)), this::nextFault);
    var fault = kinds.get(random.nextInt(kinds.size()));
    scenario.faultBegins(fault);
    switch (fault) {
      case BAD_NETWORK -> outages.badNetwork();
      case BAD_LINKS -> outages.badLinks();
      case PARTITION -> outages.partition();
      case ISOLATION -> outages.isolation();
      case ONE_WAY -> outages.oneWay();
      case MIDDLEBOX -> middleboxes.add();
      case PAUSE -> outages.pause();
      case BLOCK -> outages.block();
      case KILL -> processes.kill();
      case POWER_OFF -> processes.powerOff();
      case STOP -> processes.stop();
      case ROLLING_RESTART -> processes.rollingRestart();
      case NODE_RESTART -> processes.restartNode();
      case WRONG_CLOCKS -> throw new IllegalStateException("clocks are set before the run");
    }
  }

  private void endFaults() {
    faultsEnded = true;
    outages.end();
    middleboxes.end();
    processes.end();
    scenario.faultsEnded();
  }

  private void awaitStableConvergence() {
    long end = cluster.clock().now() + plan.convergenceBound().toNanos();
    do {
      while (!plan.improved() && !cluster.converged() && cluster.clock().now() < end) {
        joinAgain();
        cluster.run(STABLE_PERIOD);
      }
      cluster.awaitConverged(Duration.ofNanos(end - cluster.clock().now()));
      cluster.run(STABLE_PERIOD);
    } while (!cluster.converged());
  }

  /** The plain protocol does not heal a long partition, so an operator rejoins the nodes. */
  private void joinAgain() {
    var running = cluster.running();
    running.stream().skip(1).forEach(node -> node.join(running.getFirst()));
  }
}
