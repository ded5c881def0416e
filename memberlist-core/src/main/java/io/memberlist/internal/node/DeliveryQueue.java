package io.memberlist.internal.node;

import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import io.memberlist.internal.node.Watchdog.Activity;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Calls of the application, one at a time and in order, outside the protocol. */
public abstract class DeliveryQueue implements Runnable {

  private static final long BATCH_DELAY_NANOS = 100_000;

  final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final NodeRuntime runtime;
  private final RateLimitedLog log;
  private final String failureMessage;
  private final Activity activity = new Activity();
  private boolean closed;
  private boolean inBurst;

  DeliveryQueue(NodeRuntime runtime, RateLimitedLog log, String failureMessage) {
    this.runtime = runtime;
    this.log = log;
    this.failureMessage = failureMessage;
  }

  /** With the lock: takes the next call; null if there is none. */
  abstract @Nullable Runnable poll();

  /** With the lock: number of calls that wait. */
  abstract int waiting();

  /** With the lock: forgets what waits. */
  abstract void clear();

  /** With the lock: there is one more. */
  final void arrived() {
    notEmpty.signal();
    runtime.onDeliveryQueued(this);
  }

  /** With the lock: whether the lane takes nothing more. */
  final boolean isClosed() {
    return closed;
  }

  /** How full it is, from 0 to 1. */
  abstract double fill();

  /** The present call. */
  final Activity activity() {
    return activity;
  }

  /** Number of calls that wait. */
  public final int size() {
    lock.lock();
    try {
      return waiting();
    } finally {
      lock.unlock();
    }
  }

  /** {@link #run} returns as soon as everything queued is delivered. */
  public void close() {
    lock.lock();
    try {
      closed = true;
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Forgets what is queued; for an application that does not return in time. */
  public final void discard() {
    lock.lock();
    try {
      clear();
    } finally {
      lock.unlock();
    }
  }

  /** Makes the next call; false if none waits. */
  public final boolean deliverNext() {
    return deliver(next(false));
  }

  private boolean deliver(@Nullable Runnable call) {
    if (call == null) {
      return false;
    }
    activity.begin();
    Guard.callDelegate(call, this::logFailure);
    activity.end();
    return true;
  }

  private void logFailure(Throwable e) {
    log.log(Level.ERROR, failureMessage, e);
  }

  /** Body of a thread: makes all calls, until the lane is closed. */
  @Override
  public final void run() {
    Guard.repeat(() -> deliver(next(true)), this::logFailure);
  }

  private @Nullable Runnable next(boolean block) {
    lock.lock();
    try {
      if (block && waiting() == 0) {
        awaitCalls();
      }
      return poll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waking this thread for every message slows the thread that reads the socket, which then loses
   * packets under a flood. So after a burst it sleeps briefly and lets the next calls queue up.
   */
  private void awaitCalls() {
    if (inBurst && !closed) {
      lock.unlock();
      try {
        LockSupport.parkNanos(BATCH_DELAY_NANOS);
      } finally {
        lock.lock();
      }
    }
    while (!closed && waiting() == 0) {
      notEmpty.awaitUninterruptibly();
    }
    inBurst = waiting() > 1;
  }
}
