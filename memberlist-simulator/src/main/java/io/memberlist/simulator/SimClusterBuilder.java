package io.memberlist.simulator;

import io.memberlist.Config;
import io.memberlist.internal.core.Protocol;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.node.Behaviour;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Builds a {@link SimCluster}. The final call chooses the initial state: {@link #off}, {@link
 * #started}, {@link #joined} or {@link #warm}.
 */
public final class SimClusterBuilder {

  private static final Duration JOINED_LIMIT = Duration.ofMinutes(5);

  /** The preset is cached, because {@link Config#lan()} looks up the host name on every call. */
  private static final Config LAN = Config.lan().name("node").build();

  private final long seed;
  private int nodes = 2;
  private Supplier<Config.Builder> preset = LAN::toBuilder;
  private BiFunction<Integer, Config.Builder, Config.Builder> config = (number, builder) -> builder;
  private IntFunction<Behaviour> behaviour = number -> Behaviour.DEFAULT;
  private LinkConditions conditions = LinkConditions.DEFAULT;
  private Protocol.Options options = Protocol.Options.DEFAULT;
  private boolean hashed = true;

  SimClusterBuilder(long seed) {
    this.seed = seed;
  }

  /** Sets the number of nodes. The default is 2. */
  public SimClusterBuilder nodes(int number) {
    nodes = number;
    return this;
  }

  /** Sets the base configuration. The default is {@link Config#lan()}. */
  public SimClusterBuilder preset(Supplier<Config.Builder> base) {
    preset = base;
    return this;
  }

  /** Changes the configuration of all nodes. Compression is off unless it is enabled here. */
  public SimClusterBuilder config(UnaryOperator<Config.Builder> change) {
    return config((number, builder) -> change.apply(builder));
  }

  /**
   * Changes the configuration of each node by its number. Changes apply in the order of the calls.
   */
  public SimClusterBuilder config(BiFunction<Integer, Config.Builder, Config.Builder> change) {
    var before = config;
    config = (number, builder) -> change.apply(number, before.apply(number, builder));
    return this;
  }

  /** Enables all additions to the protocol. */
  public SimClusterBuilder improved() {
    return config(Config.Builder::withImprovements);
  }

  /** Sets the speed and the clock of each node, by its number. */
  public SimClusterBuilder behaviour(IntFunction<Behaviour> byNodeNumber) {
    behaviour = byNodeNumber;
    return this;
  }

  /** Sets the delay, loss and other conditions of all links. */
  public SimClusterBuilder network(LinkConditions linkConditions) {
    conditions = linkConditions;
    return this;
  }

  /** Enables or disables parts of Lifeguard. */
  public SimClusterBuilder options(Protocol.Options protocolOptions) {
    options = protocolOptions;
    return this;
  }

  /** Disables the run hash, which makes a run a few percent faster. */
  public SimClusterBuilder withoutHash() {
    hashed = false;
    return this;
  }

  /** Builds a cluster whose nodes have not been started. */
  public SimCluster off() {
    var cluster = new SimCluster(this);
    cluster.network().conditions(conditions);
    for (int i = 0; i < nodes; i++) {
      cluster.addNode();
    }
    return cluster;
  }

  /** Builds a cluster whose nodes are running but have not joined each other. */
  public SimCluster started() {
    var cluster = off();
    cluster.startAll();
    return cluster;
  }

  /**
   * Builds a cluster whose nodes have joined through the first node and converged. That node serves
   * 127 joins at a time, so the nodes that it turns away retry.
   */
  public SimCluster joined() {
    var cluster = started();
    for (int i = 1; i < nodes; i++) {
      cluster.node(i).joinUntilReached(cluster.node(0));
    }
    cluster.awaitConverged(JOINED_LIMIT);
    return cluster;
  }

  /** Builds a settled cluster by filling the member tables directly, without any traffic. */
  public SimCluster warm() {
    var cluster = started();
    cluster.warm();
    return cluster;
  }

  long seed() {
    return seed;
  }

  Config.Builder preset() {
    return preset.get();
  }

  Config.Builder configure(int number, Config.Builder builder) {
    return config.apply(number, builder);
  }

  Behaviour behaviour(int number) {
    return behaviour.apply(number);
  }

  Protocol.Options options() {
    return options;
  }

  boolean hashed() {
    return hashed;
  }
}
