package io.memberlist.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.memberlist.cluster.internal.eviction.Caching;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.internal.CpuBudget;
import io.memberlist.simulator.node.Behaviour;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Instances with jobs, ownership and five evictions a second in all, under a CPU quota. */
final class StarvedCluster extends CronJobs {

  /** The part of its usual need that a starved instance gets. */
  private static final double STARVED = 1 / 3.0;

  /** About as many small packets fit into the receive buffer that a node asks Linux for. */
  private static final int RECEIVE_BUFFER = 5000;

  private static final int SAMPLE_SECONDS = 5;

  /** Packets and streams a second and millicores, each for one instance, and what works. */
  record Sample(double packets, double streams, double millicores, long runs, int shortestList) {}

  final Deployment deployment;
  final Map<Instance, Caching> caches = new LinkedHashMap<>();
  final Map<Instance, ManagedOwnership> ownerships = new LinkedHashMap<>();
  final List<Sample> samples = new ArrayList<>();
  final Sample usual;
  boolean evicting = true;
  private final List<CpuBudget> budgets = new ArrayList<>();
  private int evictions;

  /** Starts a settled cluster, whose instances share one quota or have equal ones of their own. */
  StarvedCluster(long seed, int size, boolean sharedQuota) {
    super(
        SimCluster.of(seed)
            .nodes(size)
            .improved()
            .withoutHash()
            .behaviour(number -> Behaviour.DEFAULT.withProcessing(Duration.ZERO, RECEIVE_BUFFER))
            .off(),
        (instance, builder) -> builder);
    nightly = false;
    deployment = new Deployment(cluster, this);
    for (var machine : cluster.nodes()) {
      if (budgets.isEmpty() || !sharedQuota) {
        budgets.add(new CpuBudget(cluster.clock()));
      }
      machine.runOn(budgets.get(budgets.size() - 1));
      deployment.launch(machine);
      cluster.run(ofMillis(130));
    }
    evict();
    cluster.run(ofSeconds(15));
    usual = sample(10);
  }

  @Override
  public void launch(Instance instance) {
    super.launch(instance);
    caches.put(instance, new Caching(instance.memberlist(), true));
    ownerships.put(instance, Ownership.builder(instance.memberlist(), "shop").build());
  }

  @Override
  public void joined(Instance instance) {
    ownerships.get(instance).setReady(true);
  }

  /** The instances take turns to change a row that all have cached. */
  private void evict() {
    if (evicting) {
      cluster.clock().after(ofMillis(200), this::evict);
      var row = Integer.toString(++evictions);
      caches.values().forEach(each -> each.cached.add(row));
      caches.get(deployment.instances().get(evictions % cluster.size())).change("prices", row);
    }
  }

  /** Gives each instance a multiple of what an instance needs on average. */
  void allow(double timesTheUsualNeed) {
    double each = timesTheUsualNeed * usual.millicores * cluster.size() / budgets.size();
    budgets.forEach(budget -> budget.limit(each));
  }

  void starve(int seconds) {
    allow(STARVED);
    sample(seconds);
  }

  /** Returns the end of the first five seconds that are calm, unless that takes too long. */
  Optional<Duration> untilCalm(Duration limit) {
    for (int waited = SAMPLE_SECONDS; waited <= limit.toSeconds(); waited += SAMPLE_SECONDS) {
      if (isCalm(sample(SAMPLE_SECONDS))) {
        return Optional.of(ofSeconds(waited));
      }
    }
    return Optional.empty();
  }

  private boolean isCalm(Sample sample) {
    return sample.packets < 2 * usual.packets
        && sample.shortestList == cluster.size()
        && sample.runs >= SAMPLE_SECONDS - 1;
  }

  Sample sample(int seconds) {
    long packets = packets();
    long streams = count(Metric.TCP_ACCEPT);
    long used = usedNanos();
    long from = now() / SECOND;
    cluster.run(ofSeconds(seconds));
    double each = (double) seconds * cluster.size();
    var sample =
        new Sample(
            (packets() - packets) / each,
            (count(Metric.TCP_ACCEPT) - streams) / each,
            (usedNanos() - used) / 1e6 / each,
            runs.stream()
                .map(Run::due)
                .filter(due -> due.job().equals(EVERY_SECOND) && due.second() >= from)
                .distinct()
                .count(),
            caches.keySet().stream().mapToInt(i -> i.memberlist().numMembers()).min().orElse(0));
    samples.add(sample);
    return sample;
  }

  private long packets() {
    return Stream.of(
            Metric.MESSAGES_SENT_PROBE,
            Metric.MESSAGES_SENT_GOSSIP,
            Metric.MESSAGES_SENT_APPLICATION)
        .mapToLong(this::count)
        .sum();
  }

  long count(Metric metric) {
    return cluster.nodes().stream().mapToLong(node -> node.count(metric)).sum();
  }

  private long usedNanos() {
    return budgets.stream().mapToLong(budget -> budget.used().toNanos()).sum();
  }
}
