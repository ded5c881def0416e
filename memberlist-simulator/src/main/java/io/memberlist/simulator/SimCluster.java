package io.memberlist.simulator;

import io.memberlist.Config;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.network.NetworkObserver;
import io.memberlist.simulator.network.SimNetwork;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.node.World;
import io.memberlist.simulator.time.SimClock;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * A cluster that runs in virtual time. Not thread-safe.
 *
 * <pre>{@code
 * var cluster = SimCluster.of(42).nodes(5).joined();
 * cluster.node(3).kill();
 * cluster.runUntil(() -> cluster.node(0).state().members() == 4, Duration.ofSeconds(30));
 * }</pre>
 */
public final class SimCluster {

  static final int PORT = 7946;

  private final SimClock clock = new SimClock();
  private final RunHash hash = new RunHash();
  private final List<SimNode> nodes = new ArrayList<>();
  private final SimClusterBuilder settings;
  private final SimNetwork network;
  private final World world;
  private int addressCount;

  SimCluster(SimClusterBuilder settings) {
    this.settings = settings;
    network = new SimNetwork(clock, new SimRandom(settings.seed(), 0));
    world = new World(settings.seed(), clock, network, settings.options());
    if (settings.hashed()) {
      network.observe(hash);
      world.observe(hash);
    }
  }

  /** Returns a builder for a cluster whose random choices all derive from the seed. */
  public static SimClusterBuilder of(long seed) {
    return new SimClusterBuilder(seed);
  }

  /** Adds a node that has not been started. */
  public SimNode addNode() {
    int number = nodes.size();
    var address = newAddress();
    var ip = address.toString();
    Config.Builder config =
        settings
            .preset()
            .name(String.format(Locale.ROOT, "n%07d", number))
            .bindAddr(ip.substring(0, ip.indexOf(':')))
            .bindPort(PORT)
            .enableCompression(false);
    var node = new SimNode(number, world, address, settings.configure(number, config).build());
    node.behave(settings.behaviour(number));
    nodes.add(node);
    network.attach(node);
    return node;
  }

  /** Returns an address that no node has used. */
  public NodeAddress newAddress() {
    int next = ++addressCount;
    return new NodeAddress(
        new byte[] {10, (byte) (next >> 16), (byte) (next >> 8), (byte) next}, PORT);
  }

  /** Returns the node with the given number, counting from 0. */
  public SimNode node(int number) {
    return nodes.get(number);
  }

  /** Returns all nodes, running or not, ordered by number. */
  public List<SimNode> nodes() {
    return Collections.unmodifiableList(nodes);
  }

  /** Returns the running nodes, ordered by number. */
  public List<SimNode> running() {
    return nodes.stream().filter(SimNode::running).toList();
  }

  /** Returns the number of nodes, running or not. */
  public int size() {
    return nodes.size();
  }

  /** Returns the virtual clock. */
  public SimClock clock() {
    return clock;
  }

  /** Returns the virtual network, through which faults are injected. */
  public SimNetwork network() {
    return network;
  }

  /** Returns the environment that the nodes share. */
  public World world() {
    return world;
  }

  /** Returns the seed of the run. */
  public long seed() {
    return settings.seed();
  }

  /** Returns a hash of all packets, stream data and membership events so far. */
  public long hash() {
    return hash.value();
  }

  /** Registers an observer of all network traffic. */
  public void observe(NetworkObserver observer) {
    network.observe(observer);
  }

  /** Registers an observer of all nodes. */
  public void observe(NodeObserver observer) {
    world.observe(observer);
  }

  /** Starts all nodes, without joining them. */
  public void startAll() {
    nodes.forEach(SimNode::start);
  }

  /**
   * Adds every running node to the table of every other, as alive with incarnation 1. This gives a
   * settled cluster without any traffic.
   */
  public void warm() {
    var infos = new ArrayList<NodeInfo>(nodes.size());
    for (var node : nodes) {
      if (node.running()) {
        infos.add(node.state().info(0));
      }
    }
    for (int i = 0, index = 0; i < nodes.size(); i++) {
      if (nodes.get(i).running()) {
        var others = new ArrayList<>(infos);
        others.remove(index++);
        nodes.get(i).preload(others);
      }
    }
  }

  /** Advances virtual time. */
  public void run(Duration time) {
    clock.run(time);
  }

  /**
   * Advances virtual time until a condition holds.
   *
   * @return the virtual time that this took
   * @throws SimulationFailure if the condition does not hold within the limit
   */
  public Duration runUntil(BooleanSupplier condition, Duration limit) {
    long start = clock.now();
    if (!clock.runUntil(condition, limit)) {
      throw failure("the condition was not met within " + limit);
    }
    return Duration.ofNanos(clock.now() - start);
  }

  /** Returns whether the running nodes that have not left all list exactly each other, as alive. */
  public boolean converged() {
    return Convergence.reached(nodes);
  }

  /**
   * Runs until the cluster has {@link #converged}, checking every 10 ms, like {@link #runUntil}.
   */
  public Duration awaitConverged(Duration limit) {
    long start = clock.now();
    long end = start + limit.toNanos();
    while (!converged()) {
      if (clock.now() >= end) {
        throw failure("not converged within " + limit + ": " + Convergence.explain(nodes));
      }
      clock.run(Duration.ofMillis(10));
    }
    return Duration.ofNanos(clock.now() - start);
  }

  /** Creates a failure that names the seed and the current virtual time. */
  public SimulationFailure failure(String what) {
    return new SimulationFailure(what, seed(), clock.now());
  }

  Protocol.Options options() {
    return settings.options();
  }
}
