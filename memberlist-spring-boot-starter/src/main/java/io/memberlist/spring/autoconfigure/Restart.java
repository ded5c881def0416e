package io.memberlist.spring.autoconfigure;

import io.memberlist.spring.internal.config.Durations;
import java.util.concurrent.CountDownLatch;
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
final class Restart {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");
  private static final long SOON_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long END_MILLIS = 5000;

  private final MemberlistProperties.Join.Retry pauses;
  private final Runnable start;
  private int attempt;
  private long lastNanos = System.nanoTime();
  private @Nullable Thread waiting;
  private CountDownLatch cancelled = new CountDownLatch(1);

  /** Calls {@code start}, which throws if the node cannot start yet. */
  Restart(MemberlistProperties.Join.Retry pauses, Runnable start) {
    this.pauses = pauses;
    this.start = start;
  }

  /** Blocks until the node has started or the restart is cancelled. */
  void untilStarted() {
    var end = new CountDownLatch(1);
    synchronized (this) {
      waiting = Thread.currentThread();
      cancelled = end;
    }
    if (System.nanoTime() - lastNanos > SOON_NANOS) {
      attempt = 0;
    }
    while (true) {
      try {
        lastNanos = System.nanoTime();
        var pause = RetryPauses.after(++attempt, pauses);
        log.info("Restarting the node in {}", Durations.text(pause));
        if (!end.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          start.run();
        }
        return;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (RuntimeException | Error e) {
        tell(e);
      }
    }
  }

  private static void tell(Throwable failure) {
    try {
      log.warn("Could not restart the node: {}", failure.toString());
    } catch (Error e) {
      LockSupport.parkNanos(SECOND); // there is no memory yet, not even to say so
    }
  }

  /** Cancels a pending restart and waits a limited time for one in progress. */
  void cancel() {
    Thread thread;
    synchronized (this) {
      cancelled.countDown();
      thread = waiting;
      waiting = null;
    }
    if (thread == null || thread == Thread.currentThread()) {
      return;
    }
    try {
      thread.join(END_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
