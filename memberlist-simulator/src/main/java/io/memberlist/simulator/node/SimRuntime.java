package io.memberlist.simulator.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.core.ProtocolState;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.DeliveryQueue;
import io.memberlist.internal.node.LocalNode;
import io.memberlist.internal.node.Measurements;
import io.memberlist.internal.node.NodeRuntime;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.node.PacketTooLargeException;
import io.memberlist.internal.node.ProtocolTask;
import io.memberlist.internal.node.StreamExchange;
import io.memberlist.internal.node.TaskPriority;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.internal.CpuBudget;
import io.memberlist.simulator.network.SimStream;
import io.memberlist.simulator.time.DriftingClock;
import io.memberlist.simulator.time.SimEvent;
import io.memberlist.simulator.time.SimRandom;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one node, from start to exit, in virtual time and on the virtual network. Whatever would
 * block a thread is an event on the clock. While the process stalls, {@link ProcessGate} holds its
 * inputs back.
 */
final class SimRuntime implements NodeRuntime {

  private static final int MAX_PACKET_LENGTH = 65_507;

  private final SimNode node;
  private final World world;
  private final Behaviour behaviour;
  private final SimRandom random;
  private final NonceSource nonces;
  private final DriftingClock clock;
  private final AdvertisedAddress advertised;
  private final int port;
  private final Logs logs;
  private final SimStreamDialer dialer;
  private final ArrayDeque<ProtocolTask> inputs = new ArrayDeque<>();
  private final LocalNode localNode;
  private final Delivery callbacks;
  private final @Nullable Delivery messages;
  private final ProtocolState state;
  private boolean running;
  private boolean inProtocolStep;
  private int queuedTasks;
  private long wakeAt = Long.MAX_VALUE;

  SimRuntime(
      SimNode node,
      World world,
      Config config,
      Behaviour behaviour,
      int number,
      Measurements measurements) {
    this.node = node;
    this.world = world;
    this.behaviour = behaviour;
    random = world.random(node.number(), 2 * number);
    nonces = nonces(world.random(node.number(), 2 * number + 1));
    clock =
        new DriftingClock(
            world.clock().now(), behaviour.clockStart(), behaviour.driftPartsPerBillion());
    var address = node.address();
    advertised =
        new AdvertisedAddress(address.ip(), address.port(), "address in the virtual network");
    port = config.bindPort();
    logs = new Logs(this::nanoTime, area -> new SimLog(node, world, area));
    dialer = new SimStreamDialer(this, node, world);
    localNode = new LocalNode(this, config, Operations.nodeMeta(config), measurements);
    state = localNode.runner().protocol().state();
    callbacks = new Delivery(localNode.callbacks(), 0);
    messages =
        localNode.messages() == null
            ? null
            : new Delivery(localNode.messages(), behaviour.handlerNanos());
  }

  private static NonceSource nonces(SimRandom random) {
    return nonce -> {
      for (int i = 0; i < nonce.length; i++) {
        nonce[i] = (byte) random.nextLong();
      }
    };
  }

  LocalNode localNode() {
    return localNode;
  }

  ProtocolState state() {
    return state;
  }

  /** Starts the process. The future fails if the alive delegate refuses the local node. */
  CompletableFuture<Void> start() {
    running = true;
    return localNode.start();
  }

  /** Ends the process, after which none of its scheduled work runs. */
  void stop() {
    if (running) {
      running = false;
      localNode.close();
      localNode.runner().stop();
      localNode.measurements().clearGauges();
    }
  }

  /** Delivers the events and messages that are still queued for the application. */
  void drainDeliveries() {
    callbacks.drain();
    if (messages != null) {
      messages.drain();
    }
  }

  boolean running() {
    return running;
  }

  /** Decides at random whether timers or inputs run first after a pause. */
  boolean timersFirst() {
    return random.nextBoolean();
  }

  /** Converts a reading of the node's clock to virtual time. */
  long toVirtualTime(long local) {
    return clock.global(local);
  }

  @Override
  public long nanoTime() {
    return clock.local(world.clock().now());
  }

  @Override
  public Instant instant(long nanos) {
    return Instant.ofEpochSecond(0, nanos);
  }

  /** Runs an action as an input of the node, which waits while the process stalls. */
  void input(Runnable action) {
    node.input(this, action);
  }

  @Override
  public boolean submit(ProtocolTask task, TaskPriority priority, int bytes) {
    world.lock();
    try {
      if (!running) {
        task.onDiscard();
      } else if (inProtocolStep) {
        queuedTasks++;
        inputs.add(task); // A delegate submitted it during a protocol step.
      } else {
        runProtocolStep(task);
      }
      return true;
    } finally {
      world.unlock();
    }
  }

  private void runProtocolStep(ProtocolTask first) {
    var runner = localNode.runner();
    inProtocolStep = true;
    world.enterProtocol();
    try {
      runner.runTask(first);
      runner.publish();
      for (; queuedTasks > 0; queuedTasks--) {
        runner.runTask(inputs.remove());
        runner.publish();
      }
    } finally {
      inProtocolStep = false;
      world.exitProtocol();
    }
    scheduleWakeUp();
    world.stepped(node);
  }

  @Override
  public int queuedTasks() {
    return queuedTasks;
  }

  @Override
  public boolean inProtocolThread() {
    return world.inProtocolStep();
  }

  @Override
  public boolean isMultiThreaded() {
    return world.threaded();
  }

  /** Fails the run, even if code further up the stack catches everything. */
  @Override
  public void onProtocolError(Throwable why) {
    world.clock().fail(why);
  }

  @Override
  public void execute(Runnable task) {
    world.lock();
    try {
      world
          .clock()
          .at(world.clock().now(), () -> input(() -> Guard.watch(task, localNode::caught)));
    } finally {
      world.unlock();
    }
  }

  @Override
  public Future<?> scheduleAt(long nanos, Runnable action) {
    var token = new CompletableFuture<Void>();
    Runnable unlessCancelled =
        () -> {
          if (!token.isCancelled()) {
            input(action);
          }
        };
    world.lock();
    try {
      world.clock().at(clock.global(nanos), unlessCancelled);
    } finally {
      world.unlock();
    }
    return token;
  }

  @Override
  public <T> CompletableFuture<T> resumeOnWorker(CompletableFuture<T> answer, String what) {
    if (answer.isDone() && !inProtocolStep) {
      return answer;
    }
    var outside = new CompletableFuture<T>();
    answer.whenComplete((value, e) ->
        execute(() -> {
          if (e == null) {
            outside.complete(value);
          } else {
            outside.completeExceptionally(e);
          }
        }));
    return outside;
  }

  @Override
  public <T> T await(CompletableFuture<T> end, long limitNanos, String what)
      throws TimeoutException {
    if (inProtocolThread()) {
      throw new IllegalStateException(what + " waits for the protocol, which waits for its caller");
    }
    world.await(() -> end.isDone() || !running, limitNanos);
    if (!end.isDone()) {
      if (running) {
        throw new TimeoutException();
      }
      throw new IllegalStateException("the node was shut down");
    }
    return Futures.get(end);
  }

  @Override
  public void onDeliveryQueued(DeliveryQueue queue) {
    var delivery = queue == localNode.callbacks() ? callbacks : messages;
    if (delivery != null) {
      delivery.arrived();
    }
  }

  /** Drains one delivery queue, taking a fixed virtual time per callback. */
  private final class Delivery {
    private final DeliveryQueue queue;
    private final long nanosPerCall;
    private boolean due;
    private boolean busy;

    private Delivery(DeliveryQueue queue, long nanosPerCall) {
      this.queue = queue;
      this.nanosPerCall = nanosPerCall;
    }

    private void arrived() {
      if (!due && !busy) {
        due = true;
        world.clock().at(world.clock().now() + nanosPerCall, () -> input(this::deliver));
      }
    }

    private void deliver() {
      due = false;
      if (nanosPerCall == 0) {
        while (running && call()) {
          // the next one
        }
      } else if (call()) {
        next();
      }
    }

    private void drain() {
      while (call()) {
        // the next one
      }
    }

    private void next() {
      if (queue.size() > 0) {
        arrived();
      }
    }

    /** Guards against reentry, because time advances while a callback blocks. */
    private boolean call() {
      if (busy) {
        return false;
      }
      busy = true;
      try {
        return queue.deliverNext();
      } finally {
        busy = false;
      }
    }
  }

  @Override
  public void send(byte[] packet, int length, Address to) throws IOException {
    send(packet, length, Addresses.of(to.socketAddress()), "");
  }

  @Override
  public void send(byte[] packet, int length, NodeAddress to, String name) throws IOException {
    if (length > MAX_PACKET_LENGTH) {
      throw new PacketTooLargeException(length, new IOException("Message too long"));
    }
    world.lock();
    try {
      node.gate.send(to, packet, length);
    } finally {
      world.unlock();
    }
  }

  @Override
  public <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange) {
    node.gate.charge(CpuBudget.STREAM_NANOS);
    return dialer.dial(to, deadline, exchange);
  }

  void packet(byte[] packet, NodeAddress source) {
    localNode.receive(packet, 0, packet.length, source, nanoTime());
  }

  /** Serves a request on an incoming stream. */
  void serve(SimStream stream, byte[] request) {
    node.gate.charge(CpuBudget.STREAM_NANOS);
    if (!stream.isReused()) {
      localNode.measurements().count(Metric.TCP_ACCEPT);
    }
    var incoming = new SimIncomingStream(stream, request, this, world, behaviour.pushPullNanos());
    localNode.serve(incoming).whenComplete((done, e) -> incoming.close());
  }

  @Override
  public AdvertisedAddress advertisedAddress() {
    return advertised;
  }

  @Override
  public boolean isClosed() {
    return !running;
  }

  /** Schedules a wake-up for the protocol's next deadline. An early wake-up is harmless. */
  private void scheduleWakeUp() {
    long deadline = localNode.runner().protocol().nextDeadline();
    if (!running || deadline == Long.MAX_VALUE) {
      return;
    }
    long at = Math.max(world.clock().now(), clock.global(deadline));
    if (at < wakeAt) {
      wakeAt = at;
      world.clock().at(at, new Wake());
    }
  }

  private final class Wake extends SimEvent {
    @Override
    protected void fire() {
      if (running && at() == wakeAt) {
        wakeAt = Long.MAX_VALUE;
        node.gate.onTimerDue(SimRuntime.this);
      }
    }
  }

  /** Fires the protocol's due timers. */
  void onTime() {
    if (!running) {
      return;
    }
    long deadline = localNode.runner().protocol().nextDeadline();
    if (deadline != Long.MAX_VALUE && nanoTime() - deadline >= 0) {
      localNode.runner().submit(Protocol::onTime);
    } else {
      scheduleWakeUp();
    }
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public NonceSource nonces() {
    return nonces;
  }

  @Override
  public Resolver resolver() {
    return world.names();
  }

  @Override
  public int seedPort() {
    return port;
  }

  @Override
  public Logs logs() {
    return logs;
  }

  @Override
  public Protocol.Options protocolOptions() {
    return world.options();
  }

  @Override
  public MessageReader messageReader() {
    return world.reader();
  }

  @Override
  public NodeInfo intern(NodeInfo announced) {
    return world.interner().intern(announced);
  }

  @Override
  public NamedBroadcast intern(NamedBroadcast rumour) {
    return world.interner().intern(rumour);
  }

  @Override
  public void onEvent(MemberEvent event) {
    world.event(node, event);
  }

  @Override
  public void onRejoin(JoinResult result) {
    world.action(node, "rejoined " + result.reached());
  }
}
