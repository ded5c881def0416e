package io.memberlist.internal.driver;

import io.memberlist.internal.node.NodeRuntime.ProtocolTask;
import io.memberlist.internal.node.NodeRuntime.TaskPriority;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What waits for the core thread, in three lanes with a bound each: urgent, then high, then low;
 * FIFO within a lane. After {@link #close()} everything is discarded, so that nobody waits for
 * room.
 */
final class Inbox {

  private static final int URGENT_CAPACITY = 1024;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final Condition urgentNotFull = lock.newCondition();
  private final BoundedQueue urgent = new BoundedQueue(URGENT_CAPACITY, Long.MAX_VALUE);
  private final BoundedQueue high;
  private final BoundedQueue low;
  private boolean sleeping;
  private boolean closed;

  /**
   * An empty inbox.
   *
   * @param depth {@code HandoffQueueDepth}: most messages in each of the lanes high and low
   * @param capacityBytes most bytes in each of them
   */
  Inbox(int depth, long capacityBytes) {
    high = new BoundedQueue(depth, capacityBytes);
    low = new BoundedQueue(depth, capacityBytes);
  }

  /** Queues an input for the core and returns whether there was room. Ignores interrupts. */
  boolean enter(ProtocolTask task, TaskPriority priority, int bytes) {
    var queue = priority == TaskPriority.HIGH ? high : priority == TaskPriority.LOW ? low : urgent;
    lock.lock();
    try {
      while (priority == TaskPriority.BLOCKING && !closed && !queue.hasRoom(0)) {
        urgentNotFull.awaitUninterruptibly();
      }
      if (!closed) {
        if (queue != urgent && !queue.hasRoom(bytes)) {
          return false;
        }
        queue.add(task, bytes);
        if (sleeping) {
          sleeping = false;
          notEmpty.signal();
        }
        return true;
      }
    } finally {
      lock.unlock();
    }
    task.onDiscard();
    return true;
  }

  /**
   * Core thread: waits until there is something to do, for at most the given time, or the inbox is
   * closed.
   */
  void await(long timeoutNanos) {
    lock.lock();
    try {
      long remaining = timeoutNanos;
      while (!closed && remaining > 0 && urgent.isEmpty() && high.isEmpty() && low.isEmpty()) {
        sleeping = true;
        try {
          remaining = notEmpty.awaitNanos(remaining);
        } catch (InterruptedException e) {
          // nobody has reason to interrupt the core thread; closing the inbox ends it
        }
      }
    } finally {
      sleeping = false;
      lock.unlock();
    }
  }

  /** Core thread: moves up to {@code limit} urgent inputs to {@code target}. */
  void drainUrgent(List<ProtocolTask> target, int limit) {
    lock.lock();
    try {
      boolean full = !urgent.hasRoom(0);
      urgent.drainTo(target, limit);
      if (full) {
        urgentNotFull.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Core thread: moves up to {@code limit} inputs of the high lane to {@code target}, or of the low
   * one if that is empty.
   */
  void drainBulk(List<ProtocolTask> target, int limit) {
    lock.lock();
    try {
      (high.isEmpty() ? low : high).drainTo(target, limit);
    } finally {
      lock.unlock();
    }
  }

  /** Number of inputs that wait in all lanes. */
  int size() {
    lock.lock();
    try {
      return urgent.entries.size() + high.entries.size() + low.entries.size();
    } finally {
      lock.unlock();
    }
  }

  /** How full the fullest lane is, from 0 to 1. */
  double fill() {
    lock.lock();
    try {
      return Math.max(urgent.fill(), Math.max(high.fill(), low.fill()));
    } finally {
      lock.unlock();
    }
  }

  boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  /** Discards what waits and what will come. */
  void close() {
    List<ProtocolTask> discarded = new ArrayList<>();
    lock.lock();
    try {
      closed = true;
      for (var queue : List.of(urgent, high, low)) {
        queue.drainTo(discarded, Integer.MAX_VALUE);
      }
      notEmpty.signalAll();
      urgentNotFull.signalAll();
    } finally {
      lock.unlock();
    }
    discarded.forEach(ProtocolTask::onDiscard);
  }

  private record Entry(ProtocolTask task, int bytes) {}

  /** A queue bounded in number and bytes. */
  private static final class BoundedQueue {
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final int limit;
    private final long capacityBytes;
    private long bytes;

    private BoundedQueue(int limit, long capacityBytes) {
      this.limit = limit;
      this.capacityBytes = capacityBytes;
    }

    private boolean hasRoom(int extraBytes) {
      return entries.size() < limit && bytes + extraBytes <= capacityBytes;
    }

    private double fill() {
      return Math.max((double) entries.size() / limit, (double) bytes / capacityBytes);
    }

    private boolean isEmpty() {
      return entries.isEmpty();
    }

    private void add(ProtocolTask task, int size) {
      entries.add(new Entry(task, size));
      bytes += size;
    }

    private void drainTo(List<ProtocolTask> target, int maxTasks) {
      for (int i = 0; i < maxTasks && !entries.isEmpty(); i++) {
        var entry = entries.element();
        target.add(entry.task); // first, since it may fail for want of memory
        entries.remove();
        bytes -= entry.bytes;
      }
    }
  }
}
