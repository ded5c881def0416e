package io.memberlist.internal.timing;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The timers of a node. Timers with the same deadline fire in the order of their creation. */
public final class TimerQueue {

  @FunctionalInterface
  public interface Action {
    void fire(long now);
  }

  /** A scheduled action, and the handle to cancel it. */
  public static final class Timer implements Comparable<Timer> {
    public final long at;
    private final long sequence;

    /** The action is null once the timer has fired or was cancelled. */
    private @Nullable Action action;

    private Timer(long at, long sequence, Action action) {
      this.at = at;
      this.sequence = sequence;
      this.action = action;
    }

    /** Compares deadlines by their difference, because the monotonic clock may overflow. */
    @Override
    public int compareTo(Timer other) {
      return at != other.at ? Long.signum(at - other.at) : Long.compare(sequence, other.sequence);
    }
  }

  /**
   * A cancelled timer stays in the heap until it reaches the head, which keeps cancelling cheap.
   */
  private final PriorityQueue<Timer> timers = new PriorityQueue<>();

  private long nextDeadline = Long.MAX_VALUE;
  private long nextSequence;
  private int pending;

  /** Fires {@code action} once, when {@link #fireDue} is called at or after {@code at}. */
  public Timer schedule(long at, Action action) {
    var timer = new Timer(at, nextSequence++, action);
    timers.add(timer);
    pending++;
    nextDeadline = timers.element().at;
    return timer;
  }

  /** Cancels a timer, unless it has already fired or been cancelled. */
  public void cancel(Timer timer) {
    if (timer.action != null) {
      timer.action = null;
      pending--;
      while (!timers.isEmpty() && timers.peek().action == null) {
        timers.poll();
      }
      nextDeadline = timers.isEmpty() ? Long.MAX_VALUE : timers.element().at;
    }
  }

  /** Returns the earliest deadline, or {@code Long.MAX_VALUE} if no timer is pending. */
  public long nextDeadline() {
    return nextDeadline;
  }

  /**
   * Fires all due timers. A timer that an action schedules for {@code now} fires in the same call,
   * after the others.
   */
  public void fireDue(long now) {
    for (var next = timers.peek(); next != null && now - next.at >= 0; next = timers.peek()) {
      var action = next.action;
      cancel(next);
      if (action != null) {
        action.fire(now);
      }
    }
  }

  /** Returns the number of pending timers. */
  public int size() {
    return pending;
  }

  public void clear() {
    timers.forEach(timer -> timer.action = null);
    timers.clear();
    pending = 0;
    nextDeadline = Long.MAX_VALUE;
  }
}
