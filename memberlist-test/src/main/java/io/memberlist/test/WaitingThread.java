package io.memberlist.test;

import io.memberlist.internal.guard.CleanThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Advances virtual time while a test's thread is blocked, since nobody else would. A test can wait
 * through any future, latch or HTTP client, so the thread's state is the one common sign. Time
 * passes no faster than real time, so that nothing times out that would not do so in production.
 */
final class WaitingThread implements AutoCloseable {

  private static final Duration TICK = Duration.ofMillis(10);

  /** Shorter waits are the ordinary ones for other threads, and leave a run repeatable. */
  private static final int PATIENCE_TICKS = 25;

  /** A slow listener finishes before time goes on, but one that needs time to pass gets it. */
  private static final int LISTENER_TICKS = 500;

  private static final int STUCK_TICKS = 1000;

  private final Thread test;
  private final VirtualTime time;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable Throwable failure;

  private WaitingThread(Thread test, VirtualTime time) {
    this.test = test;
    this.time = time;
  }

  static WaitingThread watch(Thread test, VirtualTime time) {
    var waiting = new WaitingThread(test, time);
    CleanThreads.withCurrentLoader().newThread("memberlist-virtual-time", waiting::run).start();
    return waiting;
  }

  private void run() {
    var threads = ManagementFactory.getThreadMXBean();
    long lastWait = -1;
    int blocked = 0;
    int stuck = 0;
    try {
      while (!closed.await(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
        var info = threads.getThreadInfo(test.threadId());
        if (info == null) {
          return;
        }
        blocked = isBlocked(info) && info.getWaitedCount() == lastWait ? blocked + 1 : 0;
        lastWait = info.getWaitedCount();
        int patience = time.isBetweenEvents() ? LISTENER_TICKS : PATIENCE_TICKS;
        stuck = blocked < patience || time.tryAdvance(TICK) ? 0 : stuck + 1;
        if (stuck == STUCK_TICKS) {
          giveUp(stuck());
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      giveUp(e);
    }
  }

  /** A sleeping thread waits for no object. One that reads from a socket is in native code. */
  private static boolean isBlocked(ThreadInfo info) {
    return info.getLockInfo() != null || info.isInNative();
  }

  private AssertionError stuck() {
    var error =
        new AssertionError(
            "Virtual time stands still, because a listener, handler or delegate blocks within an"
                + " event of the simulation. Return a future or use thenAccept there, instead of"
                + " waiting for an answer.");
    error.setStackTrace(test.getStackTrace());
    return error;
  }

  /** The reason is printed at once, because {@code join()} ignores an interrupt. */
  private void giveUp(Throwable reason) {
    failure = reason;
    reason.printStackTrace(System.err);
    test.interrupt();
  }

  @Override
  public void close() {
    closed.countDown();
    var reason = failure;
    if (reason != null) {
      Thread.interrupted(); // The interrupt was meant for this test only.
      throw new AssertionError(reason.getMessage(), reason);
    }
  }
}
