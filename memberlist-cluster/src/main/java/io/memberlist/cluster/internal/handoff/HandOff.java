package io.memberlist.cluster.internal.handoff;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Hands a task off so that the caller knows whether it will run, and can undo or repeat that. */
public final class HandOff {

  private static final Object WITHDRAWN = new Object();

  private HandOff() {}

  /**
   * Passes the task to the executor.
   *
   * @throws NoThreadException in a shortage. The task then never runs, even if a pool has kept it.
   */
  public static void to(Executor executor, Runnable task) {
    // The first thread to claim the task either runs or withdraws it. Unless it is withdrawn, an
    // application's executor may run it repeatedly: for each tenant, or after a failure.
    var claimedBy = new AtomicReference<@Nullable Object>();
    try {
      executor.execute(() -> {
        if (claimedBy.compareAndExchange(null, Thread.currentThread()) != WITHDRAWN) {
          task.run();
        }
      });
    } catch (OutOfMemoryError e) {
      var runner = claimedBy.compareAndExchange(null, WITHDRAWN);
      if (runner == null) {
        throw new NoThreadException(e);
      }
      if (runner == Thread.currentThread()) {
        throw e; // The executor has run the task here, so the error is the task's own.
      }
    }
  }

  /** Passes the task to the executor, or in a shortage runs it on the calling thread. */
  public static void orRunHere(Executor executor, Runnable task) {
    try {
      to(executor, task);
    } catch (NoThreadException _) {
      task.run();
    }
  }
}
