package io.memberlist.internal.driver;

import io.memberlist.MemberlistException;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import io.memberlist.internal.node.NodeRuntime.ProtocolTask;
import io.memberlist.internal.node.ProtocolRunner;
import io.memberlist.internal.node.Watchdog.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The core thread: the only one that touches the core. */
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

  /** The present turn. */
  Activity activity() {
    return activity;
  }

  /** Whether the caller is the core thread, i.e. inside one of the hooks. */
  boolean isCurrentThread() {
    return Thread.currentThread() == thread;
  }

  /** Body of the core thread; ends when the inbox is closed. */
  void run(ProtocolRunner runner) {
    thread = Thread.currentThread();
    Guard.repeat(() -> runOnce(runner), errorHandler);
    Guard.repeat(() -> stop(runner), errorHandler);
  }

  /** Whoever still waits for an answer is told, even if that takes several attempts. */
  private boolean stop(ProtocolRunner runner) {
    inbox.close();
    runner.stop();
    return false;
  }

  /** False if there will not be another one. */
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
    for (int i = 0; i < batch.size(); i++) { // without memory there is no iterator either
      runner.runTask(batch.get(i));
    }
    batch.clear();
  }

  /** A bug must not end the thread: it is logged, and the next input gets its chance. */
  void failed(Throwable e) {
    Guard.report(e, errorHandler);
  }

  private void handleError(Throwable e) {
    minWaitNanos = ERROR_BACKOFF_NANOS;
    if (e instanceof VirtualMachineError error) {
      resourceError = error; // an answer may have been lost with it
    }
    log.log(Level.ERROR, "Unexpected error in the protocol core; the node keeps running", e);
  }
}
