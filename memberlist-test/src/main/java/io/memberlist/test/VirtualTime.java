package io.memberlist.test;

import io.memberlist.simulator.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Moves virtual time, from event to event, by whichever thread wants something of the nodes; one
 * thread at a time.
 */
final class VirtualTime {

  private final SimCluster simulation;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<Runnable> between = new CopyOnWriteArrayList<>();

  VirtualTime(SimCluster simulation) {
    this.simulation = simulation;
    simulation.world().share(lock);
  }

  /** Is called between any two events of {@link #advance} and {@link #await}, without the lock. */
  void between(Runnable action) {
    between.add(action);
  }

  long now() {
    return call(() -> simulation.clock().now());
  }

  /** Asks the nodes for something, or tells them something. */
  <T> T call(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  void run(Runnable action) {
    call(
        () -> {
          action.run();
          return true;
        });
  }

  private void requireOutsideProtocol(String operation) {
    if (simulation.world().inCore()) {
      throw new IllegalStateException(
          operation
              + " waits for the protocol and cannot be called from AliveDelegate, getBroadcasts or"
              + " ackPayload");
    }
  }

  /** Lets everything happen that belongs to the next moments. */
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

  /** Lets everything happen until a condition holds; false if it does not by then. */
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
      between.forEach(Runnable::run);
    }
  }

  /** One event; false if there is none until that moment, which it then is. */
  private boolean step(long end) {
    return call(
        () -> {
          var once = new TrueAfterFirstCall();
          var left = Duration.ofNanos(Math.max(0, end - simulation.clock().now()));
          return simulation.clock().runUntil(once, left);
        });
  }

  /** True from the second time on. */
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
