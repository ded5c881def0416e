package io.memberlist.test;

import io.memberlist.simulator.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Advances virtual time event by event on the calling thread. A lock admits one thread at a time.
 */
final class VirtualTime {

  private final SimCluster simulation;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Runnable> between = new CopyOnWriteArrayList<>();
  private final AtomicInteger inBetween = new AtomicInteger();

  VirtualTime(SimCluster simulation) {
    this.simulation = simulation;
    simulation.world().share(lock);
  }

  /**
   * Adds an action that runs, without the lock, between the events of {@link #advance} and {@link
   * #await}.
   */
  void between(Runnable action) {
    between.add(action);
  }

  long now() {
    return call(() -> simulation.clock().now());
  }

  /** Runs an action on the simulated nodes while holding the lock. */
  <T> T call(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  void run(Runnable action) {
    call(() -> {
      action.run();
      return true;
    });
  }

  private void requireOutsideProtocol(String operation) {
    if (simulation.world().inProtocolStep()) {
      throw new IllegalStateException(
          operation
              + " waits for the protocol and cannot be called from AliveDelegate, getBroadcasts or"
              + " ackPayload");
    }
  }

  /** Runs all events that are due within the given time. */
  void advance(Duration time) {
    requireOutsideProtocol("advance");
    if (time.isNegative()) {
      throw new IllegalArgumentException("cannot advance by a negative duration: " + time);
    }
    long end = now() + time.toNanos();
    runBetweenEvents();
    while (step(end)) {
      runBetweenEvents();
    }
  }

  /** Runs events until the condition holds, and returns false if the limit is reached first. */
  boolean await(BooleanSupplier condition, Duration limit) {
    requireOutsideProtocol("waiting");
    long end = now() + limit.toNanos();
    runBetweenEvents();
    while (!condition.getAsBoolean()) {
      if (!step(end)) {
        return condition.getAsBoolean();
      }
      runBetweenEvents();
    }
    return true;
  }

  private void runBetweenEvents() {
    if (!lock.isHeldByCurrentThread()) {
      inBetween.incrementAndGet();
      try {
        between.forEach(Runnable::run);
      } finally {
        inBetween.decrementAndGet();
      }
    }
  }

  /** Returns whether a thread that advances the time is running the actions between events. */
  boolean isBetweenEvents() {
    return inBetween.get() > 0;
  }

  /**
   * Runs the events of the given time without the actions between them, which may wait for a thread
   * that needs this time to pass.
   *
   * @return false if another thread is in the middle of an event, so that no time has passed
   */
  boolean tryAdvance(Duration time) {
    if (!lock.tryLock()) {
      return false;
    }
    try {
      simulation.clock().runUntil(() -> false, time);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Runs one event. If none is due by {@code end}, moves the clock there and returns false. */
  private boolean step(long end) {
    return call(() -> {
      var once = new TrueAfterFirstCall();
      var left = Duration.ofNanos(Math.max(0, end - simulation.clock().now()));
      return simulation.clock().runUntil(once, left);
    });
  }

  /** A stop condition that lets the clock run exactly one event. */
  private static final class TrueAfterFirstCall implements BooleanSupplier {
    private boolean called;

    @Override
    public boolean getAsBoolean() {
      boolean before = called;
      called = true;
      return before;
    }
  }
}
