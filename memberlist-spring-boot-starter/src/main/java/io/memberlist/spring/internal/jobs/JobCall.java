package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Period;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tells a {@link JobGuard}, through a thread-local, why its method is being called.
 *
 * <p>A scheduled run starts as a task that calls the bean's proxy, so that {@code @Async},
 * observations, and the scheduler's decorator and error handler all apply. A {@link Due} call asks
 * for permission to run. If that is granted only later, the task runs again as a {@link Granted}
 * call.
 */
abstract class JobCall {

  private static final ThreadLocal<JobCall> CURRENT = new ThreadLocal<>();

  private final String method;

  private JobCall(String method) {
    this.method = method;
  }

  /**
   * Returns and clears this thread's pending call of the method, or returns null if there is none.
   */
  static @Nullable JobCall take(Method method) {
    var call = CURRENT.get();
    if (call == null || !call.method.equals(method.getName())) {
      return null;
    }
    CURRENT.remove();
    return call;
  }

  /**
   * Runs a task with this as the thread's pending call, and returns whether a guard consumed it.
   */
  final boolean make(Runnable task) {
    CURRENT.set(this);
    try {
      task.run();
      return CURRENT.get() == null;
    } finally {
      CURRENT.remove();
    }
  }

  /** A call by the scheduler. */
  static final class Due extends JobCall {

    final Runnable task;

    /** Runs other work on the task's scheduler. */
    final Executor scheduler;

    /** The due time of a cron job; null for any other. */
    final @Nullable Instant instant;

    volatile Period period;

    /** The due times that Spring skips because they passed while this call was late. */
    final List<Instant> leftOut;

    /** Completes with the task's end time, from which the scheduler measures a fixed delay. */
    final CompletableFuture<Instant> returned = new CompletableFuture<>();

    Due(
        String method,
        Runnable task,
        Executor scheduler,
        @Nullable Instant instant,
        Period period,
        List<Instant> leftOut) {
      super(method);
      this.task = task;
      this.scheduler = scheduler;
      this.instant = instant;
      this.period = period;
      this.leftOut = leftOut;
    }

    /** Records that {@code @Async} takes the call. A fixed delay then counts from a run's start. */
    void submitted() {
      if (!period.equals(Period.NONE)) {
        period = new Period(period.length(), true, period.timer());
      }
    }

    void run() {
      try {
        make(task);
      } finally {
        returned.complete(Instant.now());
      }
    }
  }

  /** A call that already has permission to run: a deferred call, or a run on demand. */
  static final class Granted extends JobCall {

    final JobRun run;

    Granted(Method method, JobRun run) {
      super(method.getName());
      this.run = run;
    }

    /**
     * Runs the task. If it fails before the run begins, as when an executor rejects it, records the
     * run as failed.
     */
    void run(Runnable task) {
      try {
        if (!make(task)) {
          throw new IllegalStateException(
              "A TaskDecorator or another proxy of the bean has kept the call of " + run.job);
        }
      } catch (RuntimeException | Error e) {
        if (run.started() == null) {
          try (var unstarted = run) {
            unstarted.begin().end(e);
          }
        }
        throw e;
      }
    }
  }
}
