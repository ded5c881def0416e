package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.join.Backoff;
import io.memberlist.spring.internal.config.checks.Durations;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a failed node with the same backoff as join attempts. The pause grows while the node
 * cannot start or soon fails again. Runs on the caller's thread, because there may not be enough
 * memory for a new one.
 */
final class NodeRestarter {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");
  private static final long BACKOFF_RESET_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long CANCEL_TIMEOUT_MILLIS = 5000;

  private final Backoff retry;
  private final Runnable start;
  private int attempt;
  private long lastAttemptNanos = System.nanoTime();
  private @Nullable Thread restartingThread;
  private CountDownLatch cancelled = new CountDownLatch(1);

  /** Creates a restarter. The {@code start} action must throw if the node cannot start yet. */
  NodeRestarter(Backoff retry, Runnable start) {
    this.retry = retry;
    this.start = start;
  }

  /** Blocks until the node has started or the restart is cancelled. */
  void restart() {
    var cancellation = new CountDownLatch(1);
    synchronized (this) {
      restartingThread = Thread.currentThread();
      cancelled = cancellation;
    }
    if (System.nanoTime() - lastAttemptNanos > BACKOFF_RESET_NANOS) {
      attempt = 0;
    }
    while (true) {
      try {
        lastAttemptNanos = System.nanoTime();
        var pause = retry.pauseAfter(++attempt, ThreadLocalRandom.current());
        log.info("Restarting the node in {}", Durations.format(pause));
        if (!cancellation.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          start.run();
        }
        return;
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      } catch (RuntimeException | Error e) {
        logFailure(e);
      }
    }
  }

  private static void logFailure(Throwable failure) {
    try {
      log.warn("Could not restart the node: {}", failure.toString());
    } catch (Error _) {
      LockSupport.parkNanos(SECOND_NANOS); // Too little memory even to log: pause before retrying.
    }
  }

  /** Cancels a pending restart and waits a limited time for one in progress. */
  void cancel() {
    Thread thread;
    synchronized (this) {
      cancelled.countDown();
      thread = restartingThread;
      restartingThread = null;
    }
    if (thread == null || thread == Thread.currentThread()) {
      return;
    }
    try {
      thread.join(CANCEL_TIMEOUT_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
