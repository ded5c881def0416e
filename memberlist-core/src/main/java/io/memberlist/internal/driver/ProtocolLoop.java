package io.memberlist.internal.driver;

import io.memberlist.MemberlistException;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import io.memberlist.internal.node.ProtocolRunner;
import io.memberlist.internal.node.ProtocolTask;
import io.memberlist.internal.node.Watchdog.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The loop of the protocol thread, which is the only thread that touches the protocol's state.
 *
 * <p>Each iteration runs a batch of urgent tasks, the timers that are due and a batch of gossip,
 * and then publishes the result. Urgent tasks precede the timers so that an ack that has arrived is
 * seen before its probe times out. The batches are small so that a flood cannot starve the timers.
 */
final class ProtocolLoop {

  private static final int URGENT_BATCH = 64;
  private static final int BULK_BATCH = 16;
  private static final long ERROR_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Inbox inbox;
  private final RateLimitedLog log;
  private final Consumer<Throwable> errorHandler = this::handleError;
  private final Activity activity = new Activity();
  private final List<ProtocolTask> batch = new ArrayList<>(URGENT_BATCH + BULK_BATCH);
  private long minWaitNanos;
  private @Nullable VirtualMachineError resourceError;
  private volatile @Nullable Thread thread;

  ProtocolLoop(Inbox inbox, RateLimitedLog log) {
    this.inbox = inbox;
    this.log = log;
  }

  /** Returns the tracker of the iteration in progress. */
  Activity activity() {
    return activity;
  }

  /** Returns whether the caller is the protocol thread, for example inside an alive delegate. */
  boolean isCurrentThread() {
    return Thread.currentThread() == thread;
  }

  /** Runs the loop until the inbox is closed. */
  void run(ProtocolRunner runner) {
    thread = Thread.currentThread();
    Guard.repeat(() -> runOnce(runner), errorHandler);
    Guard.repeat(() -> stop(runner), errorHandler);
  }

  /** Stops the protocol and fails the pending calls. It is retried until it succeeds. */
  private boolean stop(ProtocolRunner runner) {
    inbox.close();
    runner.stop();
    return false;
  }

  /** Runs one iteration, and returns false if the inbox is closed. */
  private boolean runOnce(ProtocolRunner runner) {
    if (inbox.isClosed()) {
      return false;
    }
    if (resourceError != null) {
      runner.failPending(
          new MemberlistException("the node ran out of memory or stack space", resourceError));
      runner.protocol().recover(System.nanoTime());
      resourceError = null;
    }
    activity.end();
    inbox.await(nanosUntilNextTimer(runner));
    activity.begin();
    minWaitNanos = 0;
    inbox.drainUrgent(batch, URGENT_BATCH);
    runBatch(runner);
    if (isTimerDue(runner)) {
      runner.runTask((protocol, now) -> protocol.onTime(now));
    }
    inbox.drainBulk(batch, BULK_BATCH);
    runBatch(runner);
    runner.publish();
    return true;
  }

  private long nanosUntilNextTimer(ProtocolRunner runner) {
    long deadline = runner.protocol().nextDeadline();
    return deadline == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : Math.max(minWaitNanos, deadline - System.nanoTime());
  }

  private boolean isTimerDue(ProtocolRunner runner) {
    long deadline = runner.protocol().nextDeadline();
    return deadline != Long.MAX_VALUE && deadline - System.nanoTime() <= 0;
  }

  private void runBatch(ProtocolRunner runner) {
    for (int i = 0; i < batch.size(); i++) { // an iterator could run out of memory
      runner.runTask(batch.get(i));
    }
    batch.clear();
  }

  /** Logs a task's exception. The thread continues with the next task. */
  void onTaskError(Throwable e) {
    Guard.report(e, errorHandler);
  }

  private void handleError(Throwable e) {
    minWaitNanos = ERROR_BACKOFF_NANOS;
    if (e instanceof VirtualMachineError error) {
      resourceError = error; // the error may have lost a timer or the result of a call
    }
    log.log(Level.ERROR, "Unexpected error in the protocol core; the node keeps running", e);
  }
}
