package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Period;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Tells the guard of a method why this thread calls it.
 *
 * <p>Every run of a job enters through a task that calls the bean's proxy, and so gets what Spring
 * puts around it: {@code @Async}, the observation, and the scheduler's decorator and error handler.
 * A {@link Due} call asks for a turn. If it gets one only later, its task runs once more, as a
 * {@link Granted} call.
 */
abstract class JobCall {

  private static final ThreadLocal<JobCall> CURRENT = new ThreadLocal<>();

  private final String method;

  private JobCall(String method) {
    this.method = method;
  }

  /** Returns why this thread calls the method, or null if no task does. It tells that only once. */
  static @Nullable JobCall take(Method method) {
    var call = CURRENT.get();
    if (call == null || !call.method.equals(method.getName())) {
      return null;
    }
    CURRENT.remove();
    return call;
  }

  /** Runs a task as this call, and returns whether that has reached a guard. */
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

    /** Runs other work where the task runs. */
    final Executor scheduler;

    /** The due time of a cron job; null for any other. */
    final @Nullable Instant instant;

    final Period period;

    /** The due times that have come while this one was late, which Spring leaves out. */
    final List<Instant> leftOut;

    /** Completes when the task has ended, from when the scheduler counts a delay. */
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

    void run() {
      try {
        make(task);
      } finally {
        returned.complete(Instant.now());
      }
    }
  }

  /** A call that already has its turn: one that is caught up, or a run on demand. */
  static final class Granted extends JobCall {

    final JobRun run;

    Granted(Method method, JobRun run) {
      super(method.getName());
      this.run = run;
    }

    /** The guard ends the run, unless the task fails before it, as when an executor rejects it. */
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
