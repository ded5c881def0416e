package io.memberlist.simulator.campaign;

import io.memberlist.OperationTimeoutException;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Launches, stops and crashes the processes of an {@link ApplicationCampaign}.
 *
 * <p>A blocking call advances the clock from within an event. If two graceful stops overlap, the
 * earlier one therefore continues only when the later one has ended.
 */
public final class Deployment {

  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

  private final SimCluster cluster;
  private final Scenario scenario;
  private final SimRandom random;
  private final List<Instance> instances = new ArrayList<>();

  /** Creates a deployment on machines that have not been started. */
  public Deployment(SimCluster cluster, Scenario scenario) {
    this.cluster = cluster;
    this.scenario = scenario;
    random = new SimRandom(cluster.seed(), -6);
  }

  /** Returns all processes so far, in the order of their launch. */
  public List<Instance> instances() {
    return Collections.unmodifiableList(instances);
  }

  /** Returns the processes whose node is running. */
  public List<Instance> running() {
    return instances.stream().filter(Instance::running).toList();
  }

  /** Starts a new process on a machine that has none, and lets it join all other machines. */
  public Instance launch(SimNode machine) {
    var instance = new Instance(machine, instances.size(), cluster.clock().now());
    instances.add(instance);
    var config = machine.config().toBuilder();
    scenario.configure(instance, config);
    instance.create(config.build());
    scenario.launch(instance);
    startNode(instance);
    return instance;
  }

  /** Starts the node of a process, at its launch or after {@code Memberlist.shutdown}. */
  public void startNode(Instance instance) {
    try {
      instance.memberlist().start();
    } catch (IllegalStateException e) {
      if (!instance.running()) {
        return; // Another process blocked during the start, and a fault came meanwhile.
      }
      throw e;
    }
    scenario.started(instance);
    join(instance, instance.machine().lives());
  }

  private void join(Instance instance, int life) {
    var machine = instance.machine();
    if (!instance.running() || instance.stopping() || machine.lives() != life) {
      return;
    }
    Runnable retry = () -> join(instance, life);
    if (instance.stalled()) {
      cluster.clock().after(Duration.ofSeconds(1), retry);
      return;
    }
    var seeds = cluster.nodes().stream().filter(other -> other != machine).map(SimNode::hostName);
    machine.join(
        seeds.toList(),
        JOIN_TIMEOUT,
        result -> {
          if (result.others() == 0 && cluster.running().size() > 1) {
            cluster.clock().after(Duration.ofMillis(random.between(1000, 2000)), retry);
          } else if (!instance.stopping()) {
            scenario.joined(instance);
          }
        });
  }

  /** Lets a process leave and shut down, and returns when it has exited. */
  public void stop(Instance instance) {
    instance.beginStop();
    scenario.stopping(instance);
    try {
      if (!instance.exited()) {
        instance.memberlist().leave(LEAVE_TIMEOUT);
      }
    } catch (OperationTimeoutException _) {
      // An application shuts down whether or not the others have heard its goodbye.
    } catch (IllegalStateException e) {
      if (!instance.exited()) {
        throw e;
      }
    }
    if (!instance.exited()) {
      instance.memberlist().shutdown();
    }
    if (!instance.exited()) {
      instance.exit(false);
      scenario.exited(instance);
    }
  }

  /** Kills a process. Its machine refuses connections from then on. */
  public void kill(Instance instance) {
    crash(instance, SimNode::kill);
  }

  /** Powers the machine of a process off, so that connections to it time out. */
  public void powerOff(Instance instance) {
    crash(instance, SimNode::powerOff);
  }

  private void crash(Instance instance, Consumer<SimNode> how) {
    instance.exit(true);
    how.accept(instance.machine());
    scenario.exited(instance);
  }
}
