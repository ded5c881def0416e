package io.memberlist.spring.shortage;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Makes the creation of threads fail as at a limit of processes. {@link Thread}'s constructor asks
 * each inheritable thread-local of the creator for the child's value, and this one then throws. It
 * reaches the thread that has created it, and all threads that descend from that one.
 */
final class ThreadShortage implements AutoCloseable {

  private final ThreadLocal<Boolean> exempt = ThreadLocal.withInitial(() -> false);
  private final InheritableThreadLocal<Boolean> included =
      new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean value) {
          if (!exempt.get() && refusedCreators.test(Thread.currentThread())) {
            refusals.incrementAndGet();
            throw new OutOfMemoryError("unable to create native thread");
          }
          return value;
        }
      };

  private volatile Predicate<Thread> refusedCreators = creator -> false;
  private final AtomicInteger refusals = new AtomicInteger();

  ThreadShortage() {
    includeCurrentThread();
  }

  void includeCurrentThread() {
    included.set(true);
  }

  void begin(Predicate<Thread> creators) {
    refusedCreators = creators;
  }

  void end() {
    refusedCreators = creator -> false;
  }

  boolean hasRefused() {
    return refusals.get() > 0;
  }

  /** A refused worker is followed by the thread for the log line that reports it, or by a retry. */
  boolean hasRefusedTwice() {
    return refusals.get() > 1;
  }

  /** Returns a factory that has threads even during the shortage. */
  ThreadFactory exemptFactory() {
    return task -> {
      exempt.set(true);
      try {
        var thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
      } finally {
        exempt.remove();
      }
    };
  }

  @Override
  public void close() {
    end();
    included.remove();
  }
}
