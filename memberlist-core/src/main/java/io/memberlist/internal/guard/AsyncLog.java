package io.memberlist.internal.guard;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Writes the log lines of the library's threads on a separate thread.
 *
 * <p>An appender can block on a slow disk, or for ever on a pipe that nobody reads. If the protocol
 * thread waited for it, peers would declare the node dead. A caller therefore waits at most 200 ms
 * for its line, which keeps lines in order with the application's. After one timeout, callers stop
 * waiting until the writer has caught up. Lines that overflow the queue are counted and dropped,
 * and so are those for which the writer's thread cannot be created.
 */
public final class AsyncLog {

  private static final long MAX_WAIT_MILLIS = 200;
  private static final int QUEUE_CAPACITY = 1000;

  private static final ScopedValue<Boolean> ENABLED = ScopedValue.newInstance();
  private static final AtomicLong DROPPED = new AtomicLong();
  private static final AtomicLong DROPPED_IN_SHORTAGE = new AtomicLong();

  /** All nodes of the JVM share this thread, which ends when it is idle. */
  private static final ThreadPoolExecutor WRITER =
      new ThreadPoolExecutor(
          1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUE_CAPACITY), AsyncLog::newThread);

  private static volatile boolean slow;

  static {
    WRITER.allowCoreThreadTimeOut(true);
  }

  private AsyncLog() {}

  private static Thread newThread(Runnable body) {
    return new CleanThreads(AsyncLog.class.getClassLoader()).newThread("memberlist-log", body);
  }

  /** Runs the body of a thread with asynchronous logging. */
  public static void enableFor(Runnable body) {
    ScopedValue.where(ENABLED, true).run(body);
  }

  /** Writes a line. On an application's thread it does so directly, as the application expects. */
  public static void write(Runnable line) {
    if (!ENABLED.isBound()) {
      line.run();
      return;
    }
    var callerName = Thread.currentThread().getName();
    try {
      var written = WRITER.submit(() -> write(line, callerName));
      if (!slow) {
        written.get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException _) {
      slow = true;
    } catch (RejectedExecutionException _) {
      DROPPED.incrementAndGet();
    } catch (OutOfMemoryError _) {
      // The caller must go on. It must not write the line itself, because the appender may block.
      DROPPED_IN_SHORTAGE.incrementAndGet();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException _) {
      // a failure of the log itself cannot be logged
    }
  }

  /** Writes the line under the name of the calling thread, which is what the log should show. */
  private static void write(Runnable line, String callerName) {
    var thread = Thread.currentThread();
    var name = thread.getName();
    thread.setName(callerName);
    try {
      line.run();
    } finally {
      thread.setName(name);
    }
    if (WRITER.getQueue().isEmpty()) {
      slow = false;
      long dropped = DROPPED.getAndSet(0);
      if (dropped > 0) {
        LoggerFactory.getLogger("io.memberlist.state")
            .warn("{} log lines were dropped because the appender was too slow", dropped);
      }
      logShortage();
    }
  }

  /** Returns whether a shortage of threads has cost lines, and that has not been logged yet. */
  public static boolean hasUnreportedShortage() {
    return DROPPED_IN_SHORTAGE.get() > 0;
  }

  /**
   * Has the writer log how many lines a shortage of threads has cost, because no further line may
   * follow for a long time. Does not wait.
   *
   * @return false if there is still no thread, so that the caller has to try again
   */
  public static boolean tryReportShortage() {
    try {
      if (hasUnreportedShortage()) {
        var unused = WRITER.submit(AsyncLog::logShortage);
      }
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError _) {
      return false;
    }
  }

  private static void logShortage() {
    long dropped = DROPPED_IN_SHORTAGE.getAndSet(0);
    if (dropped > 0) {
      LoggerFactory.getLogger("io.memberlist.state")
          .warn(
              "{} log lines were dropped because the JVM could not create a thread. Check the limit"
                  + " of processes, and the memory",
              dropped);
    }
  }
}
