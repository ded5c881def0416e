package io.memberlist.internal.guard;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs what must not end a thread of the library, whatever is thrown: a delegate's {@code Error},
 * or an {@code OutOfMemoryError} that another part of the application has caused. A member whose
 * thread has died would look dead to the others while reporting itself healthy.
 */
public final class Guard {

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private Guard() {}

  /**
   * Runs the work once.
   *
   * @param onError is told what the work threw; whatever that throws in turn is dropped, since
   *     without memory not even a log line may be possible
   */
  public static void run(Runnable action, Consumer<Throwable> onError) {
    try {
      action.run();
    } catch (Throwable e) {
      report(e, onError);
    }
  }

  /**
   * As {@link #run}, for a call of the application: an interrupt that it leaves behind is not meant
   * for whoever comes next on this thread.
   */
  public static void callDelegate(Runnable callback, Consumer<Throwable> onError) {
    boolean interrupted = Thread.currentThread().isInterrupted();
    run(callback, onError);
    restoreInterrupt(interrupted);
  }

  /**
   * Repeats the step until it returns false. After one that throws there is a short pause, since
   * the next one may meet the same shortage.
   *
   * @param onError as for {@link #run}
   */
  public static void repeat(BooleanSupplier step, Consumer<Throwable> onError) {
    while (true) {
      try {
        if (!step.getAsBoolean()) {
          return;
        }
      } catch (Throwable e) {
        report(e, onError);
        pause();
      }
    }
  }

  /**
   * Runs the body of a thread that a member cannot do without.
   *
   * @param mayEnd whether the body may end
   * @param onUnexpectedEnd told if it has ended before that, and of what
   */
  public static void runEssential(Runnable body, BooleanSupplier mayEnd, Consumer<Throwable> onUnexpectedEnd) {
    Throwable cause = null;
    try {
      AsyncLog.enableFor(body);
    } catch (Throwable e) {
      cause = e;
    }
    if (!mayEnd.getAsBoolean()) {
      var name = Thread.currentThread().getName();
      onUnexpectedEnd.accept(cause == null ? new IllegalStateException("the thread " + name + " ended") : cause);
    }
  }

  /** Lets the future fail, so that nobody waits for ever; again if memory is too short for that. */
  public static void fail(CompletableFuture<?> future, Throwable cause) {
    while (true) {
      try {
        future.completeExceptionally(cause);
        return;
      } catch (VirtualMachineError e) {
        pause();
      }
    }
  }

  /**
   * To be called after a delegate: an interrupt that it has left behind is not meant for whoever
   * comes next on this thread.
   *
   * @param wasInterrupted whether the thread was interrupted when the delegate was called
   */
  @SuppressWarnings("ResultOfMethodCallIgnored")
  public static void restoreInterrupt(boolean wasInterrupted) {
    if (!wasInterrupted) {
      Thread.interrupted();
    }
  }

  /** Something that is waited for. */
  @FunctionalInterface
  public interface TimedWait {
    /** Whether it has happened, after at most that time. */
    boolean await(long nanos) throws InterruptedException;
  }

  /** Waits for a limited time in spite of interrupts, of which the thread is told afterwards. */
  public static boolean awaitUninterruptibly(Duration timeout, TimedWait wait) {
    long end = System.nanoTime() + timeout.toNanos();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.await(Math.max(0, end - System.nanoTime()));
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Tells of a failure; see {@link #run}. */
  public static void report(Throwable e, Consumer<Throwable> onError) {
    try {
      onError.accept(e);
    } catch (Throwable ignored) {
      // nobody is left who could be told
    }
  }

  /** Also for a thread that somebody has interrupted, which would not wait otherwise. */
  private static void pause() {
    try {
      boolean interrupted = Thread.interrupted();
      LockSupport.parkNanos(PAUSE_NANOS);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    } catch (Throwable e) {
      // no pause, then
    }
  }

  /** A daemon thread {@code memberlist-<node>-<role>}, not started. */
  public static Thread newDaemonThread(String node, String role, Runnable body) {
    var thread = new Thread(body, "memberlist-" + node + "-" + role);
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Waits for the thread's end, ignoring interrupts but restoring the flag; false if it goes on
   * after the limit.
   */
  public static boolean joinUninterruptibly(Thread thread, Duration timeout) {
    return thread != Thread.currentThread()
        && awaitUninterruptibly(
            timeout,
            remaining -> {
              if (remaining > 0) { // otherwise it would wait for ever
                TimeUnit.NANOSECONDS.timedJoin(thread, remaining);
              }
              return !thread.isAlive();
            });
  }
}
