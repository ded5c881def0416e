package io.memberlist.simulator.campaign;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The random faults that end a process or its node, and the restarts that follow them. */
final class ProcessFaults {

  private final SimCluster cluster;
  private final Deployment deployment;
  private final SimRandom random;
  private int pendingSteps;
  private boolean rolling;
  private boolean ended;

  ProcessFaults(SimCluster cluster, Deployment deployment, SimRandom random) {
    this.cluster = cluster;
    this.deployment = deployment;
    this.random = random;
  }

  /** Ends a rolling restart after its current step. */
  void end() {
    ended = true;
  }

  /** Returns whether no restart is still to come. */
  boolean settled() {
    return pendingSteps == 0;
  }

  void kill() {
    crash(deployment::kill);
  }

  void powerOff() {
    crash(deployment::powerOff);
  }

  private void crash(Consumer<Instance> how) {
    withOneOf(
        deployment.running(),
        instance -> {
          how.accept(instance);
          if (!instance.stopping()) { // Whoever stops a process also replaces it.
            maybeReplace(instance.machine());
          }
        });
  }

  void stop() {
    withOneOf(
        active(),
        instance -> {
          deployment.stop(instance);
          maybeReplace(instance.machine());
        });
  }

  void restartNode() {
    withOneOf(
        active(),
        instance -> {
          instance.beginStop();
          instance.memberlist().shutdown();
          if (instance.exited()) {
            maybeReplace(instance.machine());
          } else {
            instance.cancelStop();
            after(downtime(), () -> deployment.startNode(instance));
          }
        });
  }

  void rollingRestart() {
    if (!rolling) {
      rolling = true;
      roll(0, random.nextBoolean() ? 500 : 10_000);
    }
  }

  private void roll(int number, int maxPauseMillis) {
    if (ended || number == cluster.size()) {
      rolling = false;
      return;
    }
    var machine = cluster.node(number);
    Runnable next = () -> roll(number + 1, maxPauseMillis);
    var instance = active().stream().filter(each -> each.machine() == machine).findAny();
    if (instance.isEmpty()) {
      next.run();
      return;
    }
    deployment.stop(instance.get());
    after(
        upTo(maxPauseMillis),
        () -> {
          replace(machine);
          after(upTo(maxPauseMillis), next);
        });
  }

  private List<Instance> active() {
    return deployment.running().stream()
        .filter(instance -> !instance.stalled() && !instance.stopping())
        .toList();
  }

  private void withOneOf(List<Instance> candidates, Consumer<Instance> action) {
    if (!candidates.isEmpty()) {
      action.accept(candidates.get(random.nextInt(candidates.size())));
    }
  }

  private void maybeReplace(SimNode machine) {
    if (random.chance(0.8) || cluster.running().size() < 2) {
      after(downtime(), () -> replace(machine));
    }
  }

  private void replace(SimNode machine) {
    if (random.chance(0.3)) {
      machine.move(cluster.newAddress());
    }
    deployment.launch(machine);
  }

  /** Half of the restarts come before the others can have noticed the end. */
  private Duration downtime() {
    return upTo(random.nextBoolean() ? 3_000 : 60_000);
  }

  private Duration upTo(int millis) {
    return Duration.ofMillis(random.between(1, millis));
  }

  private void after(Duration delay, Runnable step) {
    pendingSteps++;
    cluster
        .clock()
        .after(
            delay,
            () -> {
              step.run();
              pendingSteps--;
            });
  }
}
