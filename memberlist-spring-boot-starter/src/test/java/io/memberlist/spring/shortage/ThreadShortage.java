package io.memberlist.spring.shortage;

import java.util.concurrent.ThreadFactory;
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
            refused = true;
            throw new OutOfMemoryError("unable to create native thread");
          }
          return value;
        }
      };

  private volatile Predicate<Thread> refusedCreators = creator -> false;
  private volatile boolean refused;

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
    return refused;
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
