package io.memberlist.internal.driver;

import io.memberlist.internal.node.ProtocolTask;
import io.memberlist.internal.node.TaskPriority;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds the tasks for the protocol thread in three bounded FIFO queues. The urgent queue has probe
 * messages and the application's calls, the high one alive messages, and the low one suspect and
 * dead messages. After {@link #close()} every task is discarded, so that nobody waits for room.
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
   * Creates an empty inbox.
   *
   * @param depth the maximum number of tasks in the high queue, and in the low one
   * @param capacityBytes the maximum number of bytes in each of those
   */
  Inbox(int depth, long capacityBytes) {
    high = new BoundedQueue(depth, capacityBytes);
    low = new BoundedQueue(depth, capacityBytes);
  }

  /** Queues a task, or returns false if it was dropped for lack of room. Ignores interrupts. */
  boolean submit(ProtocolTask task, TaskPriority priority, int bytes) {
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

  /** Blocks the protocol thread until a task arrives, the timeout passes or the inbox is closed. */
  void await(long timeoutNanos) {
    lock.lock();
    try {
      long remaining = timeoutNanos;
      while (!closed && remaining > 0 && urgent.isEmpty() && high.isEmpty() && low.isEmpty()) {
        sleeping = true;
        try {
          remaining = notEmpty.awaitNanos(remaining);
        } catch (InterruptedException _) {
          // only closing the inbox ends the protocol thread
        }
      }
    } finally {
      sleeping = false;
      lock.unlock();
    }
  }

  /** Moves up to {@code limit} urgent tasks to {@code target}. */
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
   * Moves up to {@code limit} high-priority tasks to {@code target}, or low-priority ones if there
   * are none.
   */
  void drainBulk(List<ProtocolTask> target, int limit) {
    lock.lock();
    try {
      (high.isEmpty() ? low : high).drainTo(target, limit);
    } finally {
      lock.unlock();
    }
  }

  /** Returns the number of tasks in all queues. */
  int size() {
    lock.lock();
    try {
      return urgent.entries.size() + high.entries.size() + low.entries.size();
    } finally {
      lock.unlock();
    }
  }

  /** Returns how full the fullest queue is, from 0 to 1. */
  double fillRatio() {
    lock.lock();
    try {
      return Math.max(urgent.fillRatio(), Math.max(high.fillRatio(), low.fillRatio()));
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

  /** Discards the queued tasks and all later ones. */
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

  /** A queue that is bounded in both tasks and bytes. */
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

    private double fillRatio() {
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
        target.add(entry.task); // before the removal, because adding can run out of memory
        entries.remove();
        bytes -= entry.bytes;
      }
    }
  }
}
