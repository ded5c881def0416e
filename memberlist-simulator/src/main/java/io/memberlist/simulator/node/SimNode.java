package io.memberlist.simulator.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.OperationInterruptedException;
import io.memberlist.TrafficObserver;
import io.memberlist.internal.core.Protocol.PingCallback;
import io.memberlist.internal.core.ProtocolState;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.DefaultMemberlist;
import io.memberlist.internal.node.Measurements;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.node.ProtocolTask;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.internal.CpuBudget;
import io.memberlist.simulator.network.NetworkEndpoint;
import io.memberlist.simulator.network.Reach;
import io.memberlist.simulator.network.SimStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine that runs one complete node. The node can be started, joined, paused, killed
 * and restarted. A call takes effect at once, and its consequences unfold in virtual time.
 */
public final class SimNode implements NetworkEndpoint {

  static final Duration JOIN_LIMIT = Duration.ofSeconds(10);

  /** The counters of packets and streams that could not be read. */
  private static final List<Metric> REFUSALS =
      List.of(
          Metric.PACKETS_DROPPED_LABEL,
          Metric.PACKETS_DROPPED_DECRYPT,
          Metric.PACKETS_DROPPED_CRC,
          Metric.PACKETS_DROPPED_DECODE,
          Metric.PACKETS_DROPPED_UNSUPPORTED,
          Metric.PACKETS_DROPPED_OVERSIZE,
          Metric.STREAMS_REFUSED_LABEL,
          Metric.STREAMS_REFUSED_DECRYPT,
          Metric.STREAMS_REFUSED_DECODE,
          Metric.STREAMS_REFUSED_UNSUPPORTED,
          Metric.STREAMS_REFUSED_LIMIT);

  final ProcessGate gate;

  private final int number;
  private final World world;
  private NodeAddress address;
  private Config config;
  private Behaviour behaviour = Behaviour.DEFAULT;
  private Reach reach = Reach.REFUSING;
  private Measurements measurements;
  private @Nullable SimRuntime currentRuntime;
  private long delegateFailures;
  private int lives;
  private List<String> memory = List.of();

  /** Creates a node that has not been started. The caller must attach it to the network. */
  public SimNode(int number, World world, NodeAddress address, Config config) {
    this.number = number;
    this.world = world;
    this.address = address;
    this.config = config;
    measurements = Measurements.of(config);
    gate = new ProcessGate(this, world);
    publishName();
  }

  private void publishName() {
    world.names().put(hostName(), List.of(address));
  }

  /** Returns the host name, which the virtual name server resolves to the current address. */
  public String hostName() {
    return name() + ".test";
  }

  @Override
  public int number() {
    return number;
  }

  @Override
  public NodeAddress address() {
    return address;
  }

  @Override
  public Reach reach() {
    return reach;
  }

  /** Returns the node's name in the cluster. */
  public String name() {
    return config.name();
  }

  /** Returns the configuration of the running node, or of its next start. */
  public Config config() {
    return config;
  }

  /** Changes the configuration for the next start. */
  public void reconfigure(UnaryOperator<Config.Builder> change) {
    config = change.apply(config.toBuilder()).build();
  }

  /** Changes the speed and the clock of the machine. A new clock applies from the next start. */
  public void behave(Behaviour newBehaviour) {
    behaviour = newBehaviour;
    gate.setBehaviour(newBehaviour);
  }

  /** Makes the node's packets, streams, timers and tasks count against a CPU budget. */
  public void runOn(CpuBudget budget) {
    gate.runOn(budget);
  }

  /** Returns the speed and the clock of the machine. */
  public Behaviour behaviour() {
    return behaviour;
  }

  /** Returns whether the process exists, even if it is paused or blocked. */
  public boolean running() {
    return currentRuntime != null;
  }

  /** Returns whether the process is paused or blocked. */
  public boolean stopped() {
    return gate.stopped();
  }

  @Override
  public int lives() {
    return lives;
  }

  /**
   * Returns the ordinary {@link Memberlist} API for this machine. Its blocking methods advance
   * virtual time for the whole cluster.
   */
  public Memberlist memberlist(Config initialConfig) {
    return new DefaultMemberlist(
        initialConfig,
        (present, sharedMeasurements, onFailure) -> {
          config = present;
          measurements = sharedMeasurements;
          return new SimSession(this, world, newRuntime());
        });
  }

  private SimRuntime newRuntime() {
    requireNotRunning();
    return new SimRuntime(this, world, config, behaviour, lives, measurements);
  }

  /** Starts the node without joining. Returns false if its own alive delegate refuses it. */
  public boolean start() {
    var runtime = newRuntime();
    if (!startRuntime(runtime).isCompletedExceptionally()) {
      runtime.drainDeliveries();
      return true;
    }
    terminate(Reach.REFUSING);
    return false;
  }

  /** Starts the process. The future completes once the application has seen the node's own join. */
  CompletableFuture<Void> startRuntime(SimRuntime runtime) {
    world.action(this, "start");
    reach = Reach.LISTENING;
    lives++;
    currentRuntime = runtime;
    return runtime.start();
  }

  private void requireNotRunning() {
    if (currentRuntime != null) {
      throw new IllegalStateException(name() + " is running");
    }
  }

  /** Kills the process without a leave. The machine stays up, so connections are refused. */
  public void kill() {
    world.action(this, "kill");
    terminate(Reach.REFUSING);
  }

  /** Powers the machine off, so connections time out. */
  public void powerOff() {
    world.action(this, "powerOff");
    terminate(Reach.SILENT);
  }

  private void terminate(Reach reachAfterwards) {
    var ended = currentRuntime;
    currentRuntime = null;
    reach = reachAfterwards;
    gate.clear();
    if (ended != null) {
      memory = otherMembers(ended.localNode().runner().view());
      ended.stop();
      if (reachAfterwards == Reach.REFUSING) {
        world.network().ended(this);
      }
    }
  }

  private List<String> otherMembers(MembershipView view) {
    return view.members().stream()
        .filter(member -> !member.name().equals(name()))
        .map(member -> new NodeAddress(member.addressBytes(), member.port()).toString())
        .toList();
  }

  /**
   * Returns the addresses of the other members when the process last exited, as from a peers file.
   */
  public List<String> memory() {
    return memory;
  }

  /** Gives the machine another address. The node must not be running. */
  public void move(NodeAddress to) {
    requireNotRunning();
    world.action(this, "move " + to);
    var before = address;
    address = to;
    config = config.toBuilder().bindAddr(IpAddress.text(to.ip())).bindPort(to.port()).build();
    world.network().moved(this, before);
    publishName();
  }

  /**
   * Pauses the process, as a debugger or a long garbage collection does. Inputs queue up and timers
   * fire late.
   */
  public void pause(Duration time) {
    var paused = requireRuntime();
    world.action(this, "pause " + time.toMillis() + " ms");
    gate.pause(paused, time);
  }

  /**
   * Blocks all sends and receives for a while. Probing and gossip stall at their next send, but
   * other timers keep firing.
   */
  public void block(Duration time) {
    var current = requireRuntime();
    world.action(this, "block " + time.toMillis() + " ms");
    gate.block(current, time);
  }

  /**
   * Passes an input to a runtime, unless its process has exited. The input waits during a stall.
   */
  void input(SimRuntime receiver, Runnable action) {
    if (currentRuntime == receiver) {
      gate.offer(action);
    }
  }

  @Override
  public void onPacket(byte[] packet, NodeAddress source) {
    var receiver = currentRuntime;
    if (receiver != null) {
      gate.packet(receiver, packet, source);
    }
  }

  @Override
  public void onStream(SimStream stream, byte[] request) {
    var receiver = currentRuntime;
    if (receiver != null) {
      input(receiver, () -> receiver.serve(stream, request));
    }
  }

  /** Joins through other nodes, with a timeout of 10 s. */
  public SimJoin join(SimNode... seeds) {
    return join(addresses(seeds), JOIN_LIMIT);
  }

  private static List<String> addresses(SimNode... nodes) {
    return Arrays.stream(nodes).map(node -> node.address().toString()).toList();
  }

  /** Joins through seeds that are written as an application would write them. */
  public SimJoin join(Collection<String> seeds, Duration limit) {
    return join(seeds, limit, result -> {});
  }

  /** Joins like {@link #join(Collection, Duration)}, and passes the result to a callback. */
  public SimJoin join(Collection<String> seeds, Duration limit, Consumer<JoinResult> onResult) {
    var joining = requireRuntime();
    var join = new SimJoin();
    world.action(this, "join " + seeds);
    var pending = joining.localNode().operations().join(seeds, limit);
    join.onInterrupt(() -> pending.cancel(new OperationInterruptedException("interrupted")));
    pending
        .result()
        .exceptionally(e -> new JoinResult(0, 0, List.of()))
        .thenAccept(result -> onJoinResult(joining, join, result, onResult));
    return join;
  }

  private void onJoinResult(
      SimRuntime joining, SimJoin join, JoinResult result, Consumer<JoinResult> onResult) {
    if (joining.running()) {
      world.action(this, "joined " + result.reached());
      join.complete(result, world.clock().now());
      world.call(() -> onResult.accept(result));
    }
  }

  private SimOperation track(CompletableFuture<?> pending) {
    var operation = new SimOperation();
    pending.whenComplete((done, e) ->
        operation.complete(world.clock().now(), e == null ? null : Futures.failureMessage(e)));
    return operation;
  }

  private Operations operations() {
    return requireRuntime().localNode().operations();
  }

  private void submit(ProtocolTask task) {
    requireRuntime().localNode().runner().submit(task);
  }

  /**
   * Joins through other nodes, and retries after 1 to 2 s while none can be reached, as an
   * application does that a busy seed has turned away.
   */
  public void joinUntilReached(SimNode... seeds) {
    new SimRetryingJoin(this, world, addresses(seeds)).attempt();
  }

  /**
   * Advances virtual time until a condition holds, to simulate an application that blocks, for
   * example in a callback.
   *
   * @return whether the condition came true within the limit
   */
  public boolean await(BooleanSupplier condition, Duration limit) {
    world.await(condition, limit.toNanos());
    return condition.getAsBoolean();
  }

  /** Leaves the cluster gracefully. The process keeps running and answering. */
  public SimOperation leave() {
    world.action(this, "leave");
    return track(operations().leave());
  }

  /** Announces the delegate's current metadata. */
  public SimOperation updateNode() {
    world.action(this, "update");
    return track(operations().updateNode());
  }

  /** Removes a dead or left node from this node's table. */
  public void forget(String node) {
    submit((protocol, now) -> protocol.forget(node, now));
  }

  /** Starts a push/pull with another node. */
  public SimOperation sync(SimNode peer) {
    return sync(peer.peerAddress());
  }

  /** Starts a push/pull with the node at an address. */
  public SimOperation sync(PeerAddress peer) {
    return track(operations().sync(peer));
  }

  /** Sends a user message to another node over a stream. */
  public SimOperation sendReliable(SimNode to, byte[] message) {
    return sendReliable(to.peerAddress(), message);
  }

  private PeerAddress peerAddress() {
    return new PeerAddress(name(), address);
  }

  /** Sends a user message to an address over a stream. */
  public SimOperation sendReliable(PeerAddress to, byte[] message) {
    return track(operations().sendReliable(to, message));
  }

  /** Sends a user message to another node in one packet. */
  public void sendBestEffort(SimNode to, byte[] message) {
    var known = state().info(to.name());
    operations().sendBestEffort(to.peerAddress(), known == null ? 0 : known.pMax(), message);
  }

  /** Sends a user message in one packet to the member with the given name. */
  public void sendBestEffort(String to, byte[] message) {
    var known = Objects.requireNonNull(state().info(to), "unknown node " + to);
    operations().sendBestEffort(new PeerAddress(to, known.address()), known.pMax(), message);
  }

  /** Sends a user message in one packet to an address. */
  public void sendToAddress(NodeAddress to, byte[] message) {
    operations().sendToAddress(Addresses.target(to, ""), message);
  }

  /** Pings a node, and reports the round-trip time to the callback. */
  public void ping(String node, NodeAddress to, PingCallback callback) {
    submit((protocol, now) -> protocol.ping(node, to, callback, now));
  }

  /** Injects a message as if it had arrived in a packet from the given node. */
  public void learn(Message message, SimNode from) {
    submit((protocol, now) -> protocol.onMessage(message, from.address(), now, now));
  }

  /** Adds other nodes to the table as alive with incarnation 1, without events or gossip. */
  public void preload(List<NodeInfo> others) {
    submit((protocol, now) -> protocol.preload(others, now));
  }

  /**
   * Returns a live view of the protocol's state, which is cheap to read. The node must be running.
   */
  public ProtocolState state() {
    return requireRuntime().state();
  }

  /** Returns a number that changes whenever {@link #view()} does. It starts over at a restart. */
  public long version() {
    return requireRuntime().localNode().runner().protocol().version();
  }

  /** Returns the member table as an application sees it. The node must be running. */
  public MembershipView view() {
    return requireRuntime().localNode().runner().view();
  }

  /** Returns the state that this node records for another, or null if it does not know it. */
  public @Nullable NodeState sees(SimNode other) {
    return state().state(other.name());
  }

  /** Returns this node's incarnation, which is unsigned. */
  public int incarnation() {
    return state().incarnation(name());
  }

  private SimRuntime requireRuntime() {
    var current = currentRuntime;
    if (current == null) {
      throw new IllegalStateException(name() + " is not running");
    }
    return current;
  }

  /** Sets the observer of messages and probes, which survives restarts. Null removes it. */
  public void observe(@Nullable TrafficObserver observer) {
    measurements.observe(observer);
  }

  /** Returns a counter's total across restarts, or a gauge's latest value since the last start. */
  public long count(Metric metric) {
    return measurements.statistics().get(metric);
  }

  /** Returns the number of packets, packet parts and streams that were refused as invalid. */
  public long refused() {
    return REFUSALS.stream().mapToLong(this::count).sum();
  }

  /** Returns the number of exceptions from delegates, except those on the protocol thread. */
  public long delegateFailures() {
    return delegateFailures;
  }

  void countDelegateFailure() {
    delegateFailures++;
  }

  /** Returns the number of packets dropped because the receive buffer was full. */
  public long droppedPackets() {
    return gate.dropped();
  }

  /** Returns the name and the address. */
  @Override
  public String toString() {
    return name() + "@" + address;
  }
}
