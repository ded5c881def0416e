package io.memberlist.internal.node;

import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import io.memberlist.internal.node.Watchdog.Activity;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A queue of calls to the application, which are made one at a time, in order and outside the
 * protocol thread. In production a dedicated thread executes {@link #run}. A simulation calls
 * {@link #deliverNext} instead.
 */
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

  /** Removes the next call, or returns null if there is none. The caller holds the lock. */
  abstract @Nullable Runnable poll();

  /** Returns the number of queued calls. The caller holds the lock. */
  abstract int sizeLocked();

  /** Removes all queued calls. The caller holds the lock. */
  abstract void clear();

  /** Signals that a call was queued. The caller holds the lock. */
  final void signalQueued() {
    notEmpty.signal();
    runtime.onDeliveryQueued(this);
  }

  /** Returns whether {@link #close} was called. The caller holds the lock. */
  final boolean isClosed() {
    return closed;
  }

  /** Returns how full the queue is, from 0 to 1. */
  abstract double fillRatio();

  /** Returns the tracker of the call in progress. */
  final Activity activity() {
    return activity;
  }

  /** Returns the number of queued calls. */
  public final int size() {
    lock.lock();
    try {
      return sizeLocked();
    } finally {
      lock.unlock();
    }
  }

  /** Lets {@link #run} return once everything queued has been delivered. */
  public void close() {
    lock.lock();
    try {
      closed = true;
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Drops the queued calls, for a shutdown in which the application does not return in time. */
  public final void discard() {
    lock.lock();
    try {
      clear();
    } finally {
      lock.unlock();
    }
  }

  /** Makes the next call, or returns false if there is none. */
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

  /** Makes the queued calls until the queue is closed and empty. */
  @Override
  public final void run() {
    Guard.repeat(() -> deliver(next(true)), this::logFailure);
  }

  private @Nullable Runnable next(boolean block) {
    lock.lock();
    try {
      if (block && sizeLocked() == 0) {
        awaitCalls();
      }
      return poll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the next call. Waking this thread for every message would slow the thread that reads
   * the socket, which then loses packets under a flood. After a burst it therefore sleeps briefly
   * and lets the next calls queue up.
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
    while (!closed && sizeLocked() == 0) {
      notEmpty.awaitUninterruptibly();
    }
    inBurst = sizeLocked() > 1;
  }
}
