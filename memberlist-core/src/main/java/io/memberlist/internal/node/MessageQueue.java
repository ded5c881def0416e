package io.memberlist.internal.node;

import io.memberlist.Delegate;
import io.memberlist.metrics.Metric;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Delivers user messages to {@link Delegate#notifyMsg}, one at a time. The queue is bounded in both
 * messages and bytes. When it is full, a packet's message is dropped and a stream waits.
 */
final class MessageQueue extends DeliveryQueue {

  private final Delegate delegate;
  private final int capacity;
  private final long capacityBytes;
  private final Measurements measurements;
  private final Condition notFull = lock.newCondition();
  private final ArrayDeque<byte[]> queue = new ArrayDeque<>();
  private long bytes;

  MessageQueue(
      NodeRuntime runtime,
      Delegate delegate,
      int capacity,
      long capacityBytes,
      Measurements measurements) {
    super(runtime, runtime.logs().transport(), "The delegate failed to handle a user message");
    this.delegate = delegate;
    this.capacity = capacity;
    this.capacityBytes = capacityBytes;
    this.measurements = measurements;
  }

  /** Queues a packet's message, or drops it and returns false if the queue is full. */
  boolean offer(byte[] message) {
    lock.lock();
    try {
      if (!hasRoom(message.length)) {
        measurements.count(Metric.PACKETS_DROPPED_QUEUE_FULL);
        return false;
      }
      enqueue(message);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Queues a stream's message, or returns false if no room appears within the timeout. */
  boolean offer(byte[] message, long timeoutNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long remaining = timeoutNanos;
      while (!hasRoom(message.length)) {
        if (remaining <= 0 || isClosed()) {
          return false;
        }
        remaining = notFull.awaitNanos(remaining);
      }
      enqueue(message);
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  double fillRatio() {
    lock.lock();
    try {
      return Math.max((double) queue.size() / capacity, (double) bytes / capacityBytes);
    } finally {
      lock.unlock();
    }
  }

  private boolean hasRoom(int size) {
    return queue.size() < capacity && bytes + size <= capacityBytes && !isClosed();
  }

  private void enqueue(byte[] message) {
    queue.add(message);
    bytes += message.length;
    signalQueued();
  }

  @Override
  public void close() {
    super.close();
    lock.lock();
    try {
      notFull.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  int sizeLocked() {
    return queue.size();
  }

  @Override
  void clear() {
    queue.clear();
    bytes = 0;
  }

  @Override
  @Nullable Runnable poll() {
    var message = queue.poll();
    if (message == null) {
      return null;
    }
    bytes -= message.length;
    notFull.signalAll();
    return () -> delegate.notifyMsg(message);
  }
}
