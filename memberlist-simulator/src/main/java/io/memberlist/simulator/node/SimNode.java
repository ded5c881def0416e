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
import io.memberlist.internal.node.NodeRuntime.ProtocolTask;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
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
 * A machine with a complete node on it: it is started, joins, leaves, is killed, stopped for a
 * while and started again. Calls take effect at once; what follows from them takes virtual time.
 */
public final class SimNode implements NetworkEndpoint {

  static final Duration JOIN_LIMIT = Duration.ofSeconds(10);

  /** What counts packets and streams, or parts of them, that nobody could read. */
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

  /** A machine on which nothing runs yet. It is to be attached to the network. */
  public SimNode(int number, World world, NodeAddress address, Config config) {
    this.number = number;
    this.world = world;
    this.address = address;
    this.config = config;
    measurements = new Measurements(config.metricsListener());
    gate = new ProcessGate(this, world);
    publishName();
  }

  private void publishName() {
    world.names().put(hostName(), List.of(address));
  }

  /** Name of the machine, which the names of the network resolve to its present address. */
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

  /** Name of the node in the cluster. */
  public String name() {
    return config.name();
  }

  /** Configuration of this life, or of the next one. */
  public Config config() {
    return config;
  }

  /** Changes the configuration of the next life. */
  public void reconfigure(UnaryOperator<Config.Builder> change) {
    config = change.apply(config.toBuilder()).build();
  }

  /** Changes what process and machine are like; the clock counts from the next life on. */
  public void behave(Behaviour newBehaviour) {
    behaviour = newBehaviour;
    gate.setBehaviour(newBehaviour);
  }

  /** What process and machine are like. */
  public Behaviour behaviour() {
    return behaviour;
  }

  /** Whether the process runs; a stopped or blocked one does. */
  public boolean running() {
    return currentRuntime != null;
  }

  /** Whether the process is paused or blocked. */
  public boolean stopped() {
    return gate.stopped();
  }

  /** How often it was started. */
  public int lives() {
    return lives;
  }

  /**
   * What an application on this machine holds: the same as everywhere. Its methods that wait let
   * time pass, for all nodes.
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

  /** Starts the process; it knows nobody. False if its own alive delegate refused it. */
  public boolean start() {
    var runtime = newRuntime();
    if (!startRuntime(runtime).isCompletedExceptionally()) {
      runtime.deliverRest();
      return true;
    }
    terminate(Reach.REFUSING);
    return false;
  }

  /** The process begins; ends when the application was told of that. */
  CompletableFuture<Boolean> startRuntime(SimRuntime runtime) {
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

  /** The process ends without a goodbye; the machine stays, so connections are refused. */
  public void kill() {
    world.action(this, "kill");
    terminate(Reach.REFUSING);
  }

  /** The machine vanishes: connections time out. */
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
   * Addresses of the members known when the process last ended, as an application would have kept
   * them.
   */
  public List<String> memory() {
    return memory;
  }

  /** The machine gets another address; only while nothing runs. */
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
   * Stops the process for a while, as a debugger or a long garbage collection does: inputs queue
   * up, timers are late.
   */
  public void pause(Duration time) {
    var paused = requireRuntime();
    world.action(this, "pause " + time.toMillis() + " ms");
    gate.pause(paused, time);
  }

  /**
   * Each call that sends or receives waits for a while, and so do probing and gossip from their
   * next call on; timers and internal work go on.
   */
  public void block(Duration time) {
    var current = requireRuntime();
    world.action(this, "block " + time.toMillis() + " ms");
    gate.block(current, time);
  }

  /** An input for one life; waits while the process is stopped. */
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

  /** Joins through other nodes, at most 10 s. */
  public SimJoin join(SimNode... seeds) {
    return join(addresses(seeds), JOIN_LIMIT);
  }

  private static List<String> addresses(SimNode... nodes) {
    return Arrays.stream(nodes).map(node -> node.address().toString()).toList();
  }

  /** Joins through seeds in the form that applications use. */
  public SimJoin join(Collection<String> seeds, Duration limit) {
    return join(seeds, limit, result -> {});
  }

  /** As {@link #join(Collection, Duration)}, with somebody who is told of the result. */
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
    pending.whenComplete(
        (done, e) ->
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
   * Joins through other nodes and, while none can be reached, tries again 1 to 2 s later, as a
   * caller does whose join was turned away by a busy member.
   */
  public void joinUntilReached(SimNode... seeds) {
    new RetryingJoin(this, world, addresses(seeds)).attempt();
  }

  /**
   * Lets an application wait, in a callback for instance; time passes meanwhile.
   *
   * @return whether the condition came true within the limit
   */
  public boolean await(BooleanSupplier condition, Duration limit) {
    world.await(condition, limit.toNanos());
    return condition.getAsBoolean();
  }

  /** Says goodbye; the node goes on to answer. */
  public SimOperation leave() {
    world.action(this, "leave");
    return track(operations().leave());
  }

  /** Announces what the delegate gives as metadata now. */
  public SimOperation updateNode() {
    world.action(this, "update");
    return track(operations().updateNode());
  }

  /** Drops the record of a dead or left node here. */
  public void forget(String node) {
    submit((protocol, now) -> protocol.forget(node, now));
  }

  /** Holds a push/pull with another node now. */
  public SimOperation sync(SimNode peer) {
    return sync(peer.peerAddress());
  }

  /** Holds a push/pull with whoever is at an address, now. */
  public SimOperation sync(PeerAddress peer) {
    return track(operations().sync(peer));
  }

  /** Sends an application's message over a stream. */
  public SimOperation sendReliable(SimNode to, byte[] message) {
    return sendReliable(to.peerAddress(), message);
  }

  private PeerAddress peerAddress() {
    return new PeerAddress(name(), address);
  }

  /** Sends an application's message over a stream. */
  public SimOperation sendReliable(PeerAddress to, byte[] message) {
    return track(operations().sendReliable(to, message));
  }

  /** Sends an application's message as one packet. */
  public void sendBestEffort(SimNode to, byte[] message) {
    var known = state().info(to.name());
    operations().sendBestEffort(to.peerAddress(), known == null ? 0 : known.pMax(), message);
  }

  /** As {@link #sendBestEffort(SimNode, byte[])}, to a node that is known here by that name. */
  public void sendBestEffort(String to, byte[] message) {
    var known = Objects.requireNonNull(state().info(to), "unknown node " + to);
    operations().sendBestEffort(new PeerAddress(to, known.address()), known.pMax(), message);
  }

  /** As {@link #sendBestEffort(SimNode, byte[])}, to whoever is there. */
  public void sendToAddress(NodeAddress to, byte[] message) {
    operations().sendToAddress(Addresses.target(to, ""), message);
  }

  /** Measures the time to another node. */
  public void ping(String node, NodeAddress to, PingCallback callback) {
    submit((protocol, now) -> protocol.ping(node, to, callback, now));
  }

  /** Lets the core take a message as if it had come in a packet from that node. */
  public void learn(Message message, SimNode from) {
    submit((protocol, now) -> protocol.onMessage(message, from.address(), now, now));
  }

  /** Warm start: makes other nodes known as Alive with incarnation 1, without events or rumours. */
  public void preload(List<NodeInfo> others) {
    submit((protocol, now) -> protocol.preload(others, now));
  }

  /** What the tables hold now; cheap. Only while it runs. */
  public ProtocolState state() {
    return requireRuntime().state();
  }

  /** Changes whenever {@link #view()} would; starts anew with every life. */
  public long version() {
    return requireRuntime().localNode().runner().protocol().version();
  }

  /** The member table as an application sees it. Only while it runs. */
  public MembershipView view() {
    return requireRuntime().localNode().runner().view();
  }

  /** State of a node as seen from here; null if it is unknown. */
  public @Nullable NodeState sees(SimNode other) {
    return state().state(other.name());
  }

  /** The own incarnation, u32. */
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

  /** Tells somebody of its single messages and probes, over all lives; null: nobody any more. */
  public void observe(@Nullable TrafficObserver observer) {
    measurements.observe(observer);
  }

  /** A counter, over all lives, or the last value of a gauge in this one. */
  public long count(Metric metric) {
    return measurements.statistics().get(metric);
  }

  /** Packets and streams, or parts of them, that were refused as malformed. */
  public long refused() {
    return REFUSALS.stream().mapToLong(this::count).sum();
  }

  /** Exceptions of delegates, those of the three hooks on the protocol thread left out. */
  public long delegateFailures() {
    return delegateFailures;
  }

  void countDelegateFailure() {
    delegateFailures++;
  }

  /** Packets that found the receive buffer full. */
  public long droppedPackets() {
    return gate.dropped();
  }

  /** Name and address. */
  @Override
  public String toString() {
    return name() + "@" + address;
  }
}
