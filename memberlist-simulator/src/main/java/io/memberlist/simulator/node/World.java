package io.memberlist.simulator.node;

import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.simulator.network.SimNetwork;
import io.memberlist.simulator.time.SimClock;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What the nodes of one run have in common. */
public final class World {

  private static final Duration FOREVER = Duration.ofDays(3650);
  private static final long STREAMS_PER_NODE = 1L << 20;

  private final long seed;
  private final SimClock clock;
  private final SimNetwork network;
  private final SimNames names = new SimNames();
  private final Interner interner = new Interner();
  private final MessageReader reader = new MessageReader(1 << 13);
  private final Protocol.Options options;
  private final List<NodeObserver> observers = new ArrayList<>();
  private final List<StepObserver> stepObservers = new ArrayList<>();
  private @Nullable ReentrantLock lock;
  private int activeProtocols;

  /** A world without nodes. */
  public World(long seed, SimClock clock, SimNetwork network, Protocol.Options options) {
    this.seed = seed;
    this.clock = clock;
    this.network = network;
    this.options = options;
  }

  /** The root seed. */
  public long seed() {
    return seed;
  }

  /** Virtual time. */
  public SimClock clock() {
    return clock;
  }

  /** Carries packets and streams. */
  public SimNetwork network() {
    return network;
  }

  /** Host names. */
  public SimNames names() {
    return names;
  }

  /** Lets other threads use the nodes, too; whoever moves the clock has the lock. */
  public void share(ReentrantLock sharedLock) {
    lock = sharedLock;
  }

  boolean threaded() {
    return lock != null;
  }

  void lock() {
    if (lock != null) {
      lock.lock();
    }
  }

  void unlock() {
    if (lock != null) {
      lock.unlock();
    }
  }

  boolean isLockedByCaller() {
    return lock == null || lock.isHeldByCurrentThread();
  }

  /** Whether the core of a node has called the caller, so that time cannot pass. */
  public boolean inCore() {
    return isLockedByCaller() && activeProtocols > 0;
  }

  void enterProtocol() {
    activeProtocols++;
  }

  void exitProtocol() {
    activeProtocols--;
  }

  /** Runs a callback during a step of a node; an exception fails the simulation. */
  void call(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error e) {
      clock.fail(e);
    }
  }

  /** Lets time pass until something is done, or the limit is over. */
  void await(BooleanSupplier done, long limitNanos) {
    lock();
    try {
      clock.runUntil(done, Duration.ofNanos(Math.min(limitNanos, FOREVER.toNanos())));
    } finally {
      unlock();
    }
  }

  /** Tells somebody what all nodes do from now on. */
  public void observe(NodeObserver observer) {
    observers.add(observer);
    if (observer instanceof StepObserver stepObserver) {
      stepObservers.add(stepObserver);
    }
  }

  /** Reads for all nodes, so that a rumour is held once and not by each of them. */
  MessageReader reader() {
    return reader;
  }

  Interner interner() {
    return interner;
  }

  Protocol.Options options() {
    return options;
  }

  /** A generator that belongs to one life of one node. */
  SimRandom random(int node, int stream) {
    return new SimRandom(seed, (node + 1) * STREAMS_PER_NODE + stream);
  }

  void event(SimNode node, MemberEvent event) {
    for (var each : observers) {
      each.event(clock.now(), node, event);
    }
  }

  void action(SimNode node, String what) {
    for (var each : observers) {
      each.action(clock.now(), node, what);
    }
  }

  void log(SimNode node, LogEvent line) {
    for (var each : observers) {
      each.log(clock.now(), node, line);
    }
  }

  void stepped(SimNode node) {
    if (!stepObservers.isEmpty()) {
      call(() -> stepObservers.forEach(each -> each.stepped(clock.now(), node)));
    }
  }
}
