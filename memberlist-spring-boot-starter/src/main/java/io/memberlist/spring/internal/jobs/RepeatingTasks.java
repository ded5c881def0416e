package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.internal.scheduling.WatchedFuture;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;

/**
 * Finds the jobs' tasks that the scheduler has lost. It never repeats a task whose error handler
 * has thrown, as even Spring's does in a full heap, and it tells nobody. Thread-safe.
 */
final class RepeatingTasks {

  private record Task(String name, WatchedFuture<?> future) {}

  /** The tasks that have not been cancelled, each under a key of its own. */
  private final Map<Object, Task> tasks = new ConcurrentHashMap<>();

  /** Returns a future that runs {@code cancelled} when the task is cancelled or found dead. */
  ScheduledFuture<?> watch(Runnable task, ScheduledFuture<?> future, Runnable cancelled) {
    var key = new Object();
    var watched =
        new WatchedFuture<>(
            future,
            () -> {
              tasks.remove(key);
              cancelled.run();
            });
    tasks.put(key, new Task(task.toString(), watched));
    return watched;
  }

  /** Cancels the dead tasks, so that their jobs move to an instance that still runs them. */
  void cancelDead() {
    for (var task : tasks.values()) {
      task.future
          .failure()
          // A scheduler that is shutting down rejects the next execution, which is no loss.
          .filter(failure -> !(failure instanceof RejectedExecutionException))
          .ifPresent(failure -> {
            task.future.cancel(false);
            JobGuard.log.warn(
                "The scheduler no longer runs {} after an error, so this instance leaves that job"
                    + " to the others until it is restarted",
                task.name,
                failure);
          });
    }
  }
}
