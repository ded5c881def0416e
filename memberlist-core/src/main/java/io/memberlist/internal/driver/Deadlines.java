package io.memberlist.internal.driver;

import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.Guard;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the timers that are not the protocol's own, on one thread. Actions must not block. */
final class Deadlines {

  private final ScheduledThreadPoolExecutor executor;
  private final Consumer<Error> watcher;
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

  /** Creates the timer. {@code watcher} hears of each {@code Error} of an action. */
  Deadlines(String node, Consumer<Error> watcher) {
    this.watcher = watcher;
    executor =
        new ScheduledThreadPoolExecutor(
            1,
            body ->
                register(Guard.newDaemonThread(node, "deadlines", () -> AsyncLog.enableFor(body))));
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Starts the thread now, with the node's class loader and before threads can run short. */
  void start() {
    executor.prestartCoreThread();
  }

  private Thread register(Thread thread) {
    threads.add(thread);
    return thread;
  }

  /**
   * Schedules an action for a value of {@link System#nanoTime}. Returns null after {@link
   * #close()}.
   */
  @Nullable Future<?> scheduleAt(long nanos, Runnable action) {
    try {
      return executor.schedule(
          () -> Guard.watch(action, watcher), nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException _) {
      return null;
    }
  }

  /** Cancels everything and waits for the thread, for at most a second. */
  void close() {
    executor.shutdownNow();
    threads.forEach(thread -> Guard.joinUninterruptibly(thread, Duration.ofSeconds(1)));
  }
}
