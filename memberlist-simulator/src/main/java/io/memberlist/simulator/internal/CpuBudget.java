package io.memberlist.simulator.internal;

import io.memberlist.simulator.time.SimClock;
import java.time.Duration;
import java.util.ArrayDeque;

/**
 * The CPU quota of a container, which one node has to itself or several share. Work takes no time
 * while the quota lasts. Once it is used up, the threads that have work take turns as it grows
 * back.
 *
 * <p>The costs are those of Spring Boot applications with a key on Linux, in a JVM that is mostly
 * idle and therefore has cold caches.
 */
public final class CpuBudget {

  /** The cost of sending a packet, and again of receiving it. */
  public static final long PACKET_NANOS = 100_000;

  /** The cost of a stream for each of its two ends, which includes a thread. */
  public static final long STREAM_NANOS = 600_000;

  /** The cost of waking a thread for a timer or a task. */
  public static final long TASK_NANOS = 60_000;

  /** A quota that is not used is saved up for this long, as in a period of Linux's scheduler. */
  private static final long PERIOD_NANOS = 100_000_000;

  private final SimClock clock;
  private final ArrayDeque<WorkQueue> runnable = new ArrayDeque<>();
  private double millicores = Double.POSITIVE_INFINITY;
  private long usedNanos;
  private long throttledUntil;
  private boolean turnScheduled;

  /** Creates a budget without a limit, which only counts. */
  public CpuBudget(SimClock clock) {
    this.clock = clock;
  }

  /** Sets the quota, in thousandths of a core. */
  public void limit(double newMillicores) {
    if (!(newMillicores > 0)) {
      throw new IllegalArgumentException("millicores must be positive, but is " + newMillicores);
    }
    millicores = newMillicores;
  }

  /** Returns the CPU time that has been used so far. */
  public Duration used() {
    return Duration.ofNanos(usedNanos);
  }

  public void charge(long nanos) {
    usedNanos += nanos;
    long from = Math.max(throttledUntil, clock.now() - PERIOD_NANOS);
    throttledUntil = from + (long) (nanos * 1000 / millicores);
  }

  /** The work of one thread, each piece of which has the same cost. */
  public final class WorkQueue {
    private final ArrayDeque<Runnable> work = new ArrayDeque<>();
    private final long costNanos;

    public WorkQueue(long costNanos) {
      this.costNanos = costNanos;
    }

    public void add(Runnable piece) {
      if (work.isEmpty()) {
        runnable.add(this);
      }
      work.add(piece);
      scheduleTurn();
    }

    public int size() {
      return work.size();
    }

    public void clear() {
      work.clear();
      runnable.remove(this);
    }
  }

  private void scheduleTurn() {
    if (!turnScheduled && !runnable.isEmpty()) {
      turnScheduled = true;
      clock.at(throttledUntil, this::turn);
    }
  }

  private void turn() {
    turnScheduled = false;
    var queue = clock.now() < throttledUntil ? null : runnable.poll();
    if (queue == null) {
      scheduleTurn();
      return;
    }
    var piece = queue.work.remove();
    if (!queue.work.isEmpty()) {
      runnable.add(queue);
    }
    charge(queue.costNanos);
    scheduleTurn(); // The piece may block, and the other threads go on meanwhile.
    piece.run();
  }
}
