package io.memberlist.simulator.time;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The virtual clock of a run, in nanoseconds from 0, with its queue of scheduled events. Time jumps
 * from one event to the next. Events with the same time fire in the order of their scheduling.
 */
public final class SimClock {

  private final EventHeap events = new EventHeap();
  private long now;
  private long steps;
  private @Nullable Throwable failure;

  /** Returns the nanoseconds since the start of the run. */
  public long now() {
    return now;
  }

  /** Returns the number of events that have fired. */
  public long steps() {
    return steps;
  }

  /** Returns the number of scheduled events. */
  public int pending() {
    return events.size();
  }

  /**
   * Schedules an event. If the time has passed, the event is due now, but never fires in this call.
   */
  public void at(long nanos, SimEvent event) {
    events.add(event, Math.max(nanos, now));
  }

  /** Schedules an action, like {@link #at(long, SimEvent)}. */
  public void at(long nanos, Runnable action) {
    at(nanos, new Call(action));
  }

  /** Schedules an action after a delay. */
  public void after(Duration delay, Runnable action) {
    at(now + delay.toNanos(), action);
  }

  private static final class Call extends SimEvent {
    private final Runnable action;

    private Call(Runnable action) {
      this.action = action;
    }

    @Override
    protected void fire() {
      action.run();
    }
  }

  /** Fires the next event, and returns false if there is none. */
  public boolean step() {
    if (events.isEmpty()) {
      return false;
    }
    var event = events.poll();
    now = event.at;
    steps++;
    event.fire();
    if (failure != null) {
      rethrow(failure);
    }
    return true;
  }

  /**
   * Fails the run. The clock throws the cause after the current event, so that code that catches
   * everything, such as a future, cannot swallow it.
   */
  public void fail(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  private static void rethrow(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    throw cause instanceof RuntimeException run ? run : new IllegalStateException(cause);
  }

  /** Advances the clock by a duration, firing the events on the way. */
  public void run(Duration time) {
    runUntil(now + time.toNanos());
  }

  /** Advances the clock to a time, firing the events up to and including it. */
  public void runUntil(long nanos) {
    while (events.nextAt() <= nanos) {
      step();
    }
    now = Math.max(now, nanos);
  }

  /**
   * Runs until a condition holds, testing it after every event.
   *
   * @return false if the limit passed first
   */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    long end = now + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (events.nextAt() > end) {
        now = Math.max(now, end); // An event that blocks may have run beyond the limit.
        return false;
      }
      step();
    }
    return true;
  }
}
