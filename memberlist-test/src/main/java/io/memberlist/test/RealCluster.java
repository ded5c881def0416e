package io.memberlist.test;

import io.memberlist.Config;
import io.memberlist.test.internal.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A cluster of real nodes in this process, using free loopback ports, threads and real time. Use it
 * for what virtual time cannot test, such as threading, transports and the machine itself. It waits
 * for conditions, never for a fixed time.
 *
 * <pre>{@code
 * try (var cluster = RealCluster.ofNodes(3).joined()) {
 *   cluster.node(2).memberlist().leave(Duration.ofSeconds(5));
 *   cluster.awaitConverged();
 * }
 * }</pre>
 *
 * <p>The member lists can converge before delegates have been called and events recorded. To check
 * an event, wait for it with {@link #awaitUntil}.
 */
public final class RealCluster implements Cluster {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
  private static final long POLL_NANOS = 10_000_000;

  private final List<RealNode> nodes = new ArrayList<>();
  private final EventHistory history = new EventHistory();
  private final Partitions partitions = new Partitions();
  private final long started = System.nanoTime();

  RealCluster() {}

  /** Returns a builder for a cluster with the given number of nodes. */
  public static RealClusterBuilder ofNodes(int number) {
    return new RealClusterBuilder(number);
  }

  void add(Config config) {
    var recorder = new RecordingDelegate(config, history, this::now, failed -> {});
    var name = config.name();
    var instrumented = recorder.instrument(config).toBuilder();
    instrumented.transportFactory(partitions.wrap(name, config.transportFactory()));
    nodes.add(new RealNode(this, instrumented.build(), recorder));
  }

  private Duration now() {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  @Override
  public List<RealNode> nodes() {
    return Collections.unmodifiableList(nodes);
  }

  @Override
  public RealNode node(int number) {
    return Nodes.numbered(nodes, number);
  }

  @Override
  public RealNode node(String name) {
    return Nodes.named(nodes, name);
  }

  @Override
  public EventHistory history() {
    return history;
  }

  /** Isolates the named nodes. Packets are lost and new connections fail; open ones survive. */
  @Override
  public void partition(String... names) {
    var one = Arrays.stream(names).map(name -> node(name).name()).collect(Collectors.toSet());
    for (var node : nodes) {
      if (!one.contains(node.name())) {
        one.forEach(name -> partitions.add(name, node.name()));
      }
    }
  }

  @Override
  public void heal() {
    partitions.clear();
  }

  @Override
  public boolean converged() {
    var members =
        nodes.stream().filter(RealNode::isMember).map(RealNode::name).collect(Collectors.toSet());
    return nodes.stream().filter(RealNode::isMember).allMatch(node -> node.seesExactly(members));
  }

  @Override
  public void awaitConverged() {
    awaitConverged(DEFAULT_TIMEOUT);
  }

  @Override
  public void awaitConverged(Duration limit) {
    if (!await(this::converged, limit)) {
      throw new AssertionError(
          "the cluster has not converged within " + limit + ": " + Views.of(nodes));
    }
  }

  @Override
  public void awaitUntil(BooleanSupplier condition, Duration limit) {
    if (!await(condition, limit)) {
      throw new AssertionError(
          "the condition was not met within " + limit + ": " + Views.of(nodes));
    }
  }

  /** Checks the condition after each event, and periodically in between. */
  private boolean await(BooleanSupplier condition, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    try {
      while (!condition.getAsBoolean()) {
        if (System.nanoTime() - end >= 0) {
          return false;
        }
        history.awaitEvent(POLL_NANOS);
      }
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    nodes.forEach(RealNode::kill);
  }

  @Override
  public String toString() {
    return nodes.size() + " real nodes";
  }
}
