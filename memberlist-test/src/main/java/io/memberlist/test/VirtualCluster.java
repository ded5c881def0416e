package io.memberlist.test;

import io.memberlist.Config;
import io.memberlist.simulator.SimCluster;
import io.memberlist.test.internal.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * An in-memory cluster in virtual time. It uses the production protocol, codec and delegates, but
 * no sockets, threads or real waiting. Time passes only when the test advances it or calls a node
 * method that waits for other nodes. The same seed yields the same events at the same times.
 *
 * <pre>{@code
 * var cluster = VirtualCluster.of(42).nodes(5).joined();
 * cluster.node(3).kill();
 * cluster.advance(Duration.ofSeconds(20));
 * assertThat(cluster).hasConverged();
 * }</pre>
 *
 * May be used from any thread; the calling thread advances the time.
 */
public final class VirtualCluster implements Cluster {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final VirtualClusterBuilder settings;
  private final List<Config> configs = new ArrayList<>();
  private final List<VirtualNode> nodes = new ArrayList<>();
  private final EventHistory history = new EventHistory();
  private final SimCluster simulation;
  private final VirtualTime time;
  private final MessageLog log;

  VirtualCluster(VirtualClusterBuilder settings) {
    this.settings = settings;
    simulation = SimCluster.of(settings.seed()).nodes(0).config(this::withAssignedAddress).off();
    time = new VirtualTime(simulation);
    log = new MessageLog(simulation);
  }

  /** Returns the node's configuration with the address that the simulator assigned to it. */
  private Config.Builder withAssignedAddress(int number, Config.Builder assigned) {
    var address = assigned.build();
    return configs.get(number).toBuilder()
        .bindAddr(address.bindAddr())
        .bindPort(address.bindPort());
  }

  /** Returns a builder for a cluster whose random behaviour is determined by the seed. */
  public static VirtualClusterBuilder of(long seed) {
    return new VirtualClusterBuilder(seed);
  }

  /** Adds a node configured like the others, without starting it. */
  public VirtualNode add(String name) {
    return add(settings.config(name));
  }

  /** Adds a node with the name and delegates of the given configuration, without starting it. */
  public VirtualNode add(Config config) {
    return time.call(() -> createNode(config));
  }

  private VirtualNode createNode(Config config) {
    if (nodes.stream().anyMatch(node -> node.name().equals(config.name()))) {
      throw new IllegalArgumentException("node \"" + config.name() + "\" already exists");
    }
    var recorder = new RecordingDelegate(config, history, this::now, simulation.clock()::fail);
    configs.add(recorder.instrument(config));
    var sim = simulation.addNode();
    simulation.world().names().put(config.name(), List.of(sim.address()));
    var memberlist = sim.memberlist(sim.config());
    var node = new VirtualNode(this, time, sim, memberlist, recorder);
    nodes.add(node);
    return node;
  }

  @Override
  public List<VirtualNode> nodes() {
    return Collections.unmodifiableList(nodes);
  }

  @Override
  public VirtualNode node(int number) {
    return Nodes.numbered(nodes, number);
  }

  @Override
  public VirtualNode node(String name) {
    return Nodes.named(nodes, name);
  }

  @Override
  public EventHistory history() {
    return history;
  }

  /** Returns the seed that determines all random behaviour. */
  public long seed() {
    return settings.seed();
  }

  /** Returns the virtual time elapsed since the cluster was created. */
  public Duration now() {
    return Duration.ofNanos(time.now());
  }

  /** Advances virtual time and returns once everything due by then has run. */
  public void advance(Duration length) {
    time.advance(length);
  }

  /**
   * Adds an action to run between events while the test advances time, though not inside a node's
   * blocking methods. Useful for waiting on the application's own threads.
   */
  public void between(Runnable action) {
    time.between(action);
  }

  /**
   * Lets virtual time pass at the pace of real time whenever the calling thread is blocked, as in
   * {@code join()} on the answers to a request, until the result is closed. Sleeping does not
   * count. The JUnit extensions do this for every test.
   *
   * @return ends this; its {@code close} throws what a node has thrown meanwhile
   */
  public AutoCloseable advanceWhileWaiting() {
    return WaitingThread.watch(Thread.currentThread(), time);
  }

  @Override
  public void partition(String... names) {
    var one = Arrays.stream(names).map(name -> node(name).sim().number()).toList();
    var rest = nodes.stream().map(node -> node.sim().number()).filter(n -> !one.contains(n));
    time.run(() -> simulation.network().partition(one, rest.toList()));
  }

  @Override
  public void heal() {
    time.run(() -> simulation.network().heal());
  }

  /**
   * Sets the packet delay between all nodes, uniformly distributed over the given range.
   *
   * @param shortest the minimum one-way delay
   * @param longest the maximum one-way delay
   */
  public void latency(Duration shortest, Duration longest) {
    time.run(() -> {
      var network = simulation.network();
      network.conditions(network.conditions().withDelay(shortest, longest));
    });
  }

  /**
   * Sets the fraction of packets lost between all nodes. A stream sends a lost packet again after
   * the timeouts of TCP, so it slows down and may time out.
   *
   * @param share 0 to 1
   */
  public void loss(double share) {
    time.run(() -> {
      var network = simulation.network();
      network.conditions(network.conditions().withLoss(share));
    });
  }

  @Override
  public boolean converged() {
    return time.call(simulation::converged);
  }

  @Override
  public void awaitConverged() {
    awaitConverged(DEFAULT_TIMEOUT);
  }

  @Override
  public void awaitConverged(Duration limit) {
    var end = now().plus(limit);
    while (!converged()) {
      if (now().compareTo(end) >= 0) {
        throw failure("the cluster has not converged within " + limit + ": " + Views.of(nodes));
      }
      advance(POLL_INTERVAL);
    }
  }

  @Override
  public void awaitUntil(BooleanSupplier condition, Duration limit) {
    if (!time.await(condition, limit)) {
      throw failure("the condition was not met within " + limit);
    }
  }

  private AssertionError failure(String what) {
    return new AssertionError(
        String.format(
            Locale.ROOT,
            "%s (at %.6f s of virtual time, seed %d)",
            what,
            time.now() / 1e9,
            seed()));
  }

  /** Returns the most recent messages that nodes received, at most 100, one line each. */
  public List<String> lastMessages() {
    return time.call(log::lines);
  }

  @Override
  public void close() {
    for (var node : nodes) {
      node.kill();
    }
  }

  @Override
  public String toString() {
    return nodes.size() + " nodes at " + now() + " of virtual time, seed " + seed();
  }
}
