package io.memberlist.test;

import io.memberlist.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A builder for a {@link VirtualCluster}. The final call determines the initial state. */
public final class VirtualClusterBuilder {

  private final long seed;
  private int nodes = 3;
  private Supplier<Config.Builder> preset = Config::lan;
  private final List<NodeConfigurer> configurers = new ArrayList<>();

  VirtualClusterBuilder(long seed) {
    this.seed = seed;
  }

  /** Sets the number of nodes; 3 by default. */
  public VirtualClusterBuilder nodes(int number) {
    if (number < 0) {
      throw new IllegalArgumentException("the number of nodes must not be negative: " + number);
    }
    nodes = number;
    return this;
  }

  /** Sets the base configuration of all nodes; {@link Config#lan()} by default. */
  public VirtualClusterBuilder preset(Supplier<Config.Builder> base) {
    preset = base;
    return this;
  }

  /** Adds a configurer that is applied to each node, after those added earlier. */
  public VirtualClusterBuilder configure(NodeConfigurer configurer) {
    configurers.add(configurer);
    return this;
  }

  /** Builds the cluster without starting its nodes. */
  public VirtualCluster off() {
    var cluster = new VirtualCluster(this);
    for (int number = 1; number <= nodes; number++) {
      cluster.add("node-" + number);
    }
    return cluster;
  }

  /** Builds the cluster and starts its nodes without joining them. */
  public VirtualCluster started() {
    var cluster = off();
    cluster.nodes().forEach(node -> node.memberlist().start());
    return cluster;
  }

  /** Builds and starts the cluster, joins all nodes through the first and awaits convergence. */
  public VirtualCluster joined() {
    var cluster = started();
    cluster.nodes().stream()
        .skip(1)
        .forEach(node -> node.memberlist().join(List.of(cluster.node(1).name())));
    cluster.awaitConverged();
    return cluster;
  }

  long seed() {
    return seed;
  }

  Config config(String name) {
    var builder = preset.get();
    configurers.forEach(configurer -> configurer.configure(name, builder));
    return builder.name(name).build();
  }
}
