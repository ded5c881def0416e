package io.memberlist.research.topics;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** The listeners of a topic. Each must get the numbers 0, 1, 2 and so on, or the trial fails. */
final class Subscribers {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long POLL_NANOS = 200_000;

  private final List<Subscriber> all = new CopyOnWriteArrayList<>();
  private volatile boolean timed;
  private volatile String fault;

  private final class Subscriber implements LongConsumer {
    volatile long received;
    volatile long receivedAt;

    @Override
    public void accept(long number) {
      if (number != received) {
        fail("message " + number + " came in the place of " + received);
      }
      if (timed) {
        receivedAt = System.nanoTime();
      }
      received = number + 1;
    }
  }

  LongConsumer add() {
    var subscriber = new Subscriber();
    all.add(subscriber);
    return subscriber;
  }

  /** Makes the listeners read the clock, which would slow a flood down. */
  void timeArrivals(boolean on) {
    timed = on;
  }

  long lastArrival() {
    return all.stream().mapToLong(each -> each.receivedAt).max().orElseThrow();
  }

  /** Returns how many messages the slowest listener has got. */
  long receivedByAll() {
    return all.stream().mapToLong(each -> each.received).min().orElseThrow();
  }

  /** Fails the trial from a listener, whose exceptions would not reach the publisher. */
  void fail(String reason) {
    if (fault == null) {
      fault = reason;
    }
  }

  /** Waits until every listener has got that many messages. */
  void awaitReceived(long count) {
    for (var each : all) {
      await(() -> each.received >= count || fault != null, count + " messages");
    }
    if (fault != null) {
      throw new IllegalStateException(fault);
    }
  }

  static void await(BooleanSupplier condition, String what) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > PATIENCE.toNanos()) {
        throw new IllegalStateException("waited " + PATIENCE + " in vain for " + what);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
