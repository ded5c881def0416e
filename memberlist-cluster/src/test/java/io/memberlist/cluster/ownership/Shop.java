package io.memberlist.cluster.ownership;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A settled cluster of {@link Tenants}, for one scripted fault. */
final class Shop extends Tenants {

  final Deployment deployment;

  Shop(long seed, int size, int minMembers) {
    super(
        SimCluster.of(seed).nodes(size).improved().withoutHash().off(),
        builder -> builder.minMembers(minMembers));
    deployment = new Deployment(cluster, this);
    for (var machine : cluster.nodes()) {
      deployment.launch(machine);
      cluster.run(Duration.ofMillis(130));
    }
    // The seed shifts the fault against the timers.
    cluster.run(Duration.ofMillis(5000 + Math.floorMod(seed * 137, 1000)));
    assertSettled();
    keepChecking();
  }

  private void keepChecking() {
    cluster.clock().after(CHECK_INTERVAL, this::keepChecking);
    check();
  }

  Instance instance(int number) {
    return running().get(number);
  }

  void run(Duration time) {
    cluster.run(time);
  }

  /** Returns how long it took until the condition held, to the next check. */
  Duration timeUntil(BooleanSupplier condition) {
    var time = Duration.ZERO;
    for (; !condition.getAsBoolean(); time = time.plus(CHECK_INTERVAL)) {
      if (time.toMinutes() >= 3) {
        throw cluster.failure("the condition has not held for " + time);
      }
      run(CHECK_INTERVAL);
    }
    return time;
  }

  /** Cuts the given instances off from the rest. */
  void cutOff(List<Instance> side) {
    var one = side.stream().map(each -> each.machine().number()).toList();
    var all = cluster.nodes().stream().map(SimNode::number);
    cluster.network().partition(one, all.filter(number -> !one.contains(number)).toList());
  }
}
