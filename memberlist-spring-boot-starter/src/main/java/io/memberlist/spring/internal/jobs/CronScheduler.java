package io.memberlist.spring.internal.jobs;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Tells a cron job the instant that it was scheduled for, which Spring keeps to itself. The clock
 * cannot tell: a job starts late if the scheduler is busy or the process was paused.
 */
public final class CronScheduler implements TaskScheduler {

  /**
   * A due time of a cron job.
   *
   * @param scheduler runs a task where the job itself would run
   */
  record Due(String method, Instant instant, Executor scheduler) {}

  private static final ThreadLocal<Due> RUNNING = new ThreadLocal<>();

  private final TaskScheduler scheduler;
  private final Predicate<String> isGuarded;

  /** Wraps a scheduler. Tasks whose method name does not match are passed on as they are. */
  public CronScheduler(TaskScheduler scheduler, Predicate<String> isGuarded) {
    this.scheduler = scheduler;
    this.isGuarded = isGuarded;
  }

  /** Returns the due time for which this thread calls the method, or null for any other call. */
  static @Nullable Due take(Method method) {
    var due = RUNNING.get();
    if (due == null || !due.method.equals(method.getName())) {
      return null;
    }
    RUNNING.remove();
    return due;
  }

  @Override
  public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    // The task of a scheduled method prints as "Class.method", through all of Spring's wrappers.
    var description = task.toString();
    var method = description.substring(description.lastIndexOf('.') + 1);
    if (!(trigger instanceof CronTrigger) || !isGuarded.test(method)) {
      return scheduler.schedule(task, trigger);
    }
    // A scheduler with virtual threads asks for the next instant before the task has begun.
    var instants = new ConcurrentSkipListSet<Instant>();
    Executor alike = late -> scheduler.schedule(new Routed(task, late), getClock().instant());
    Runnable run =
        () -> {
          try {
            var instant = instants.pollFirst();
            if (instant != null) {
              RUNNING.set(new Due(method, instant, alike));
            }
            task.run();
          } finally {
            RUNNING.remove();
          }
        };
    return scheduler.schedule(
        new Routed(task, run),
        context -> {
          var next = trigger.nextExecution(context);
          if (next != null) {
            instants.add(next);
          }
          return next;
        });
  }

  /** Runs {@code work} on the scheduler that the {@code original} task names. */
  private record Routed(Runnable original, Runnable work) implements SchedulingAwareRunnable {
    @Override
    public void run() {
      work.run();
    }

    @Override
    public @Nullable String getQualifier() {
      return original instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public String toString() {
      return original.toString();
    }
  }

  @Override
  public Clock getClock() {
    return scheduler.getClock();
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    return scheduler.schedule(task, start);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return scheduler.scheduleAtFixedRate(task, start, period);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return scheduler.scheduleAtFixedRate(task, period);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return scheduler.scheduleWithFixedDelay(task, start, delay);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return scheduler.scheduleWithFixedDelay(task, delay);
  }
}
