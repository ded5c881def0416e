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
 * Writes log lines of the library's own threads. A log may take its time, for a slow disk, or for
 * ever, for a pipe that nobody reads; the protocol must not wait for that, or the others take the
 * member for dead. So another thread writes the lines. As a rule they are written when the call
 * returns; only a log that has proved to be slow is not waited for.
 */
public final class AsyncLog {

  private static final long MAX_WAIT_MILLIS = 200;
  private static final int QUEUE_CAPACITY = 1000;

  private static final ThreadLocal<Boolean> ENABLED = ThreadLocal.withInitial(() -> false);
  private static final AtomicLong DROPPED = new AtomicLong();

  /** One thread for the whole process, while there is something to write. */
  private static final ThreadPoolExecutor WRITER =
      new ThreadPoolExecutor(
          1, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUEUE_CAPACITY), AsyncLog::newThread);

  private static volatile boolean slow;

  static {
    WRITER.allowCoreThreadTimeOut(true);
  }

  private AsyncLog() {}

  private static Thread newThread(Runnable body) {
    var thread = new Thread(body, "memberlist-log");
    thread.setDaemon(true);
    return thread;
  }

  /** Runs the body of a thread whose lines must not hold it up. */
  public static void enableFor(Runnable body) {
    ENABLED.set(true);
    try {
      body.run();
    } finally {
      ENABLED.remove();
    }
  }

  /** Writes a line: right here on the application's threads, as it expects it. */
  public static void write(Runnable line) {
    if (!ENABLED.get()) {
      line.run();
      return;
    }
    var callerName = Thread.currentThread().getName();
    try {
      var written = WRITER.submit(() -> write(line, callerName));
      if (!slow) {
        written.get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException e) {
      slow = true;
    } catch (RejectedExecutionException e) {
      DROPPED.incrementAndGet();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      // a log that fails has nowhere to say so
    }
  }

  /** The line shows the thread that it comes from. */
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
    }
  }
}
