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

/** The environment that the nodes of a run share: clock, network, host names and observers. */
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

  /** Creates a world without nodes. */
  public World(long seed, SimClock clock, SimNetwork network, Protocol.Options options) {
    this.seed = seed;
    this.clock = clock;
    this.network = network;
    this.options = options;
  }

  /** Returns the seed of the run. */
  public long seed() {
    return seed;
  }

  /** Returns the virtual clock. */
  public SimClock clock() {
    return clock;
  }

  /** Returns the virtual network. */
  public SimNetwork network() {
    return network;
  }

  /** Returns the virtual name server. */
  public SimNames names() {
    return names;
  }

  /** Allows several threads to use the nodes. A thread must hold the lock to advance the clock. */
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

  /** Returns whether the caller runs inside a node's protocol step, where time cannot advance. */
  public boolean inProtocolStep() {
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

  /** Advances the clock until the condition holds or the limit has passed. */
  void await(BooleanSupplier done, long limitNanos) {
    lock();
    try {
      clock.runUntil(done, Duration.ofNanos(Math.min(limitNanos, FOREVER.toNanos())));
    } finally {
      unlock();
    }
  }

  /** Registers an observer of all nodes. */
  public void observe(NodeObserver observer) {
    observers.add(observer);
    if (observer instanceof StepObserver stepObserver) {
      stepObservers.add(stepObserver);
    }
  }

  /** Returns the reader that all nodes share, so that each gossiped message is held only once. */
  MessageReader reader() {
    return reader;
  }

  Interner interner() {
    return interner;
  }

  Protocol.Options options() {
    return options;
  }

  /** Returns one of a node's independent random generators. */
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
