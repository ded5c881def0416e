package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** Instances of {@link CronJobs} in virtual time, on which a test plays one fault. */
final class Stage {

  final SimCluster cluster;
  final CronJobs jobs;
  final Deployment deployment;
  final Random random;

  /** The instances in the order of their start. */
  final List<Instance> line = new ArrayList<>();

  /** The second from which the cluster was settled. */
  long from;

  Stage(long seed, int machines, Function<SimCluster, CronJobs> application) {
    cluster = SimCluster.of(seed).nodes(machines).improved().off();
    jobs = application.apply(cluster);
    deployment = new Deployment(cluster, jobs);
    random = new Random(seed * 7919);
    check();
  }

  /** Returns the seeds of a test; {@code -Dcoordinator.seeds} sets their number. */
  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("coordinator.seeds", 3));
  }

  /** Returns a settled cluster, a random time after a due time, with one spare machine. */
  static Stage of(long seed, int size, UnaryOperator<Coordinator.Builder> settings) {
    return of(seed, size, 1, settings);
  }

  static Stage of(long seed, int size, int spare, UnaryOperator<Coordinator.Builder> settings) {
    var stage =
        new Stage(
            seed, size + spare, cluster -> new CronJobs(cluster, (i, b) -> settings.apply(b)));
    // The oldest has the last name, so that a rule which goes by name fails.
    for (int machine = size - 1; machine >= 0; machine--) {
      stage.launch(machine);
      stage.run(200);
    }
    stage.run(8000 + stage.random.nextInt(1000));
    assertThat(stage.jobs.acting()).containsExactly(stage.line.get(0));
    stage.from = stage.jobs.now() / CronJobs.SECOND;
    return stage;
  }

  private void check() {
    cluster.clock().after(Duration.ofMillis(10), this::check);
    jobs.check();
  }

  Instance launch(int machine) {
    var instance = deployment.launch(cluster.node(machine));
    line.add(instance);
    return instance;
  }

  /** Ends the scheduler now, and the process once it has handed over. */
  void stopInTheBackground(Instance instance) {
    jobs.unscheduled.add(instance);
    var unused =
        jobs.coordinators
            .get(instance)
            .handOver()
            .thenRun(() -> cluster.clock().after(Duration.ZERO, () -> deployment.stop(instance)));
  }

  Coordinator coordinator(int place) {
    return jobs.coordinators.get(line.get(place));
  }

  void run(long millis) {
    cluster.run(Duration.ofMillis(millis));
  }

  Duration until(BooleanSupplier condition) {
    return cluster.runUntil(condition, Duration.ofSeconds(120));
  }

  Duration untilActing(int place) {
    return until(coordinator(place)::isCoordinator);
  }

  /** Waits until any running instance has declared the given one dead. */
  void untilVerdictOn(Instance failed) {
    until(() ->
        deployment.running().stream()
            .flatMap(each -> each.memberlist().node(failed.name()).stream())
            .anyMatch(node -> node.state() == NodeState.DEAD));
  }
}
