package io.memberlist.internal.timing;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** All deadlines of a node; ties fire in the order of creation. */
public final class TimerQueue {

  /** What happens at a deadline. */
  @FunctionalInterface
  public interface Action {
    void fire(long now);
  }

  /** A deadline that was set. */
  public static final class Timer implements Comparable<Timer> {
    public final long at;
    private final long sequence;

    /** Null once it has fired or was cancelled. */
    private @Nullable Action action;

    private Timer(long at, long sequence, Action action) {
      this.at = at;
      this.sequence = sequence;
      this.action = action;
    }

    /** By difference, as all instants of the monotonic clock. */
    @Override
    public int compareTo(Timer other) {
      return at != other.at ? Long.signum(at - other.at) : Long.compare(sequence, other.sequence);
    }
  }

  /** Those that were cancelled leave when they would be next. */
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

  /** Nothing happens if it has fired or was cancelled. */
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

  /** {@code Long.MAX_VALUE} if there is none. */
  public long nextDeadline() {
    return nextDeadline;
  }

  /**
   * Fires everything due, also what becomes due meanwhile; what an action schedules for {@code now}
   * comes last.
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

  /** Number of deadlines that are still to come. */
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
