package io.memberlist.test;

import io.memberlist.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A builder for a {@link RealCluster}. The final call determines the initial state. */
public final class RealClusterBuilder {

  private final int nodes;
  private Supplier<Config.Builder> preset = Config::local;
  private final List<NodeConfigurer> configurers = new ArrayList<>();

  RealClusterBuilder(int nodes) {
    if (nodes < 0) {
      throw new IllegalArgumentException("the number of nodes must not be negative: " + nodes);
    }
    this.nodes = nodes;
  }

  /** Sets the base configuration of all nodes; {@link Config#local()} by default. */
  public RealClusterBuilder preset(Supplier<Config.Builder> base) {
    preset = base;
    return this;
  }

  /** Adds a configurer that is applied to each node, after those added earlier. */
  public RealClusterBuilder configure(NodeConfigurer configurer) {
    configurers.add(configurer);
    return this;
  }

  /** Builds the cluster without starting its nodes. */
  public RealCluster off() {
    var cluster = new RealCluster();
    for (int number = 1; number <= nodes; number++) {
      cluster.add(config("node-" + number));
    }
    return cluster;
  }

  /** Builds the cluster and starts its nodes without joining them. */
  public RealCluster started() {
    var cluster = off();
    try {
      cluster.nodes().forEach(node -> node.memberlist().start());
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  /** Builds and starts the cluster, joins all nodes through the first and awaits convergence. */
  public RealCluster joined() {
    var cluster = started();
    try {
      cluster.nodes().stream()
          .skip(1)
          .forEach(node -> node.memberlist().join(List.of(cluster.node(1).address())));
      cluster.awaitConverged();
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private Config config(String name) {
    var builder = preset.get();
    configurers.forEach(configurer -> configurer.configure(name, builder));
    return builder.name(name).bindAddr("127.0.0.1").bindPort(0).advertisePort(0).build();
  }
}
