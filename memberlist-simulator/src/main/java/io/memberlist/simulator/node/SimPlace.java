package io.memberlist.simulator.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.core.Core;
import io.memberlist.internal.core.CoreState;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.Lane;
import io.memberlist.internal.node.Measurements;
import io.memberlist.internal.node.Member;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.node.Place;
import io.memberlist.internal.node.Place.Conversation;
import io.memberlist.internal.node.Place.Input;
import io.memberlist.internal.node.Place.TooLongException;
import io.memberlist.internal.node.Place.Urgency;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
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
 * Virtual time and a virtual network for one life of a member. What would wait is an event of the
 * clock; what the process is not able to do while it is stopped waits in front of the node.
 */
final class SimPlace implements Place {

  private static final int LONGEST_PACKET = 65_507;

  private final SimNode node;
  private final World world;
  private final Behaviour behaviour;
  private final SimRandom random;
  private final NonceSource nonces;
  private final DriftingClock clock;
  private final AdvertisedAddress advertised;
  private final int port;
  private final Logs logs;
  private final Outbound outbound;
  private final ArrayDeque<Input> inputs = new ArrayDeque<>();
  private final Member member;
  private final Delivery callbacks;
  private final @Nullable Delivery messages;
  private final CoreState state;
  private boolean running;
  private boolean inCore;
  private int more;
  private long wakeAt = Long.MAX_VALUE;

  SimPlace(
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
    logs = new Logs(this::nanos, area -> new SimLog(node, world, area));
    outbound = new Outbound(this, node, world);
    member = new Member(this, config, Operations.meta(config), measurements);
    state = member.core().core().state();
    callbacks = new Delivery(member.callbacks(), 0);
    messages =
        member.messages() == null
            ? null
            : new Delivery(member.messages(), behaviour.handlerNanos());
  }

  private static NonceSource nonces(SimRandom random) {
    return nonce -> {
      for (int i = 0; i < nonce.length; i++) {
        nonce[i] = (byte) random.nextLong();
      }
    };
  }

  Member member() {
    return member;
  }

  CoreState state() {
    return state;
  }

  /** The process begins; fails if the own node was refused. */
  CompletableFuture<Boolean> start() {
    running = true;
    return member.start();
  }

  /** The process ends; nothing of it happens any more. */
  void stop() {
    if (running) {
      running = false;
      member.close();
      member.core().stop();
      member.measurements().clearGauges();
    }
  }

  /** The application is told what it does not know yet. */
  void deliverRest() {
    callbacks.drain();
    if (messages != null) {
      messages.drain();
    }
  }

  boolean running() {
    return running;
  }

  /** Whose turn comes first after a pause. */
  boolean timersFirst() {
    return random.nextBoolean();
  }

  /** A moment of the node's own clock as virtual time. */
  long global(long local) {
    return clock.global(local);
  }

  @Override
  public long nanos() {
    return clock.local(world.clock().now());
  }

  @Override
  public Instant instant(long nanos) {
    return Instant.ofEpochSecond(0, nanos);
  }

  /** Something happens to the node in its turn; never inside a call of its core. */
  void input(Runnable action) {
    node.input(this, action);
  }

  @Override
  public boolean enter(Input input, Urgency urgency, int bytes) {
    world.lock();
    try {
      if (!running) {
        input.discarded();
      } else if (inCore) {
        more++;
        inputs.add(input); // of somebody whom the core has called
      } else {
        turn(input);
      }
      return true;
    } finally {
      world.unlock();
    }
  }

  private void turn(Input first) {
    var core = member.core();
    inCore = true;
    world.coreBegins();
    try {
      core.take(first);
      core.publish();
      for (; more > 0; more--) {
        core.take(inputs.remove());
        core.publish();
      }
    } finally {
      inCore = false;
      world.coreEnds();
    }
    wakeLater();
    world.stepped(node);
  }

  @Override
  public int waiting() {
    return more;
  }

  @Override
  public boolean inCore() {
    return world.inCore();
  }

  @Override
  public boolean threaded() {
    return world.threaded();
  }

  /** Fails the run, also if somebody in between catches everything. */
  @Override
  public void coreFailed(Throwable why) {
    world.clock().fail(why);
  }

  @Override
  public void execute(Runnable task) {
    world.lock();
    try {
      world.clock().at(world.clock().now(), () -> input(task));
    } finally {
      world.unlock();
    }
  }

  @Override
  public Future<?> later(long nanos, Runnable action) {
    var token = new CompletableFuture<Boolean>();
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
  public <T> CompletableFuture<T> outside(CompletableFuture<T> answer, String what) {
    if (answer.isDone() && !inCore) {
      return answer;
    }
    var outside = new CompletableFuture<T>();
    answer.whenComplete(
        (value, e) ->
            execute(
                () -> {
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
    if (inCore()) {
      throw new IllegalStateException(what + " waits for the protocol, which waits for its caller");
    }
    world.await(() -> end.isDone() || !running, limitNanos);
    if (!end.isDone()) {
      if (running) {
        throw new TimeoutException();
      }
      throw new IllegalStateException("the node was shut down");
    }
    return Answers.get(end);
  }

  @Override
  public void deliver(Lane lane) {
    var delivery = lane == member.callbacks() ? callbacks : messages;
    if (delivery != null) {
      delivery.arrived();
    }
  }

  /** Calls of the application in a lane, each of which takes its time. */
  private final class Delivery {
    private final Lane lane;
    private final long each;
    private boolean due;
    private boolean busy;

    private Delivery(Lane lane, long each) {
      this.lane = lane;
      this.each = each;
    }

    private void arrived() {
      if (!due && !busy) {
        due = true;
        world.clock().at(world.clock().now() + each, () -> input(this::deliver));
      }
    }

    private void deliver() {
      due = false;
      if (each == 0) {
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
      if (lane.size() > 0) {
        arrived();
      }
    }

    /** The application may wait, and time passes meanwhile. */
    private boolean call() {
      if (busy) {
        return false;
      }
      busy = true;
      try {
        return lane.deliverNext();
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
    if (length > LONGEST_PACKET) {
      throw new TooLongException(length, new IOException("Message too long"));
    }
    world.lock();
    try {
      node.stoppage.send(to, packet, length);
    } finally {
      world.unlock();
    }
  }

  @Override
  public <T> CompletableFuture<T> dial(Address to, long deadline, Conversation<T> conversation) {
    return outbound.dial(Addresses.of(to.socketAddress()), deadline, conversation);
  }

  /** A packet has come. */
  void packet(byte[] packet, NodeAddress source) {
    member.receive(packet, 0, packet.length, source, nanos());
  }

  /** A peer has dialled and written. */
  void serve(SimStream stream, byte[] request) {
    member.measurements().count(Metric.TCP_ACCEPT);
    var served = new Served(stream, request, world, behaviour.pushPullNanos());
    member.serve(served).whenComplete((done, e) -> served.close());
  }

  @Override
  public AdvertisedAddress advertised() {
    return advertised;
  }

  @Override
  public boolean closed() {
    return !running;
  }

  /** Sets the alarm for the core's next deadline; one that is set too early does no harm. */
  private void wakeLater() {
    long deadline = member.core().core().nextDeadline();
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
        node.stoppage.timerDue(SimPlace.this);
      }
    }
  }

  /** Fires what is due. */
  void onTime() {
    if (!running) {
      return;
    }
    long deadline = member.core().core().nextDeadline();
    if (deadline != Long.MAX_VALUE && nanos() - deadline >= 0) {
      member.core().tell(Core::onTime);
    } else {
      wakeLater();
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
  public Resolver names() {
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
  public Core.Options options() {
    return world.options();
  }

  @Override
  public MessageReader reader() {
    return world.reader();
  }

  @Override
  public NodeInfo shared(NodeInfo announced) {
    return world.announcements().shared(announced);
  }

  @Override
  public NamedBroadcast shared(NamedBroadcast rumour) {
    return world.announcements().shared(rumour);
  }

  @Override
  public void told(MemberEvent event) {
    world.event(node, event);
  }

  @Override
  public void rejoined(JoinResult result) {
    world.action(node, "rejoined " + result.reached());
  }
}
