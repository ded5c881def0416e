package io.memberlist.spring.internal.jobs;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Tells a guarded method that the scheduler calls it, and for which instant or with what period.
 * Spring keeps that to itself, and the clock cannot tell: a job starts late if the scheduler is
 * busy or the process was paused.
 */
public final class CronScheduler implements TaskScheduler {

  /**
   * A call by the scheduler.
   *
   * @param instant the due time of a cron job; null for any other
   * @param period the delay or rate of such another job; zero if it runs once
   * @param scheduler runs a task where the job itself would run
   * @param leftOut the due times that have come while this one was late, which Spring leaves out
   * @param manual the run on demand that the call stands for, which already has its turn
   */
  record Due(
      String method,
      @Nullable Instant instant,
      Duration period,
      Executor scheduler,
      List<Instant> leftOut,
      @Nullable JobRun manual) {

    Due(
        String method,
        @Nullable Instant instant,
        Duration period,
        Executor scheduler,
        List<Instant> leftOut) {
      this(method, instant, period, scheduler, leftOut, null);
    }
  }

  private record Cron(String method, Trigger trigger, Executor alike, ScheduledFuture<?> future) {}

  /** The most due times that are reported after one pause. The log says if there were more. */
  private static final int MOST_LEFT_OUT = 1000;

  private static final ThreadLocal<Due> RUNNING = new ThreadLocal<>();

  private final TaskScheduler scheduler;
  private final Predicate<String> isGuarded;
  private final Consumer<CronScheduler> inUse;
  private final Queue<Cron> schedules = new ConcurrentLinkedQueue<>();

  /**
   * Wraps a scheduler. Tasks whose method name does not match are passed on as they are.
   *
   * @param inUse is told whenever one that matches has been scheduled
   */
  public CronScheduler(
      TaskScheduler scheduler, Predicate<String> isGuarded, Consumer<CronScheduler> inUse) {
    this.inUse = inUse;
    this.scheduler = scheduler;
    this.isGuarded = isGuarded;
  }

  /** Returns why the scheduler calls the method on this thread, or null for any other call. */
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
    var method = methodOf(task);
    if (!(trigger instanceof CronTrigger) || !isGuarded.test(method)) {
      return scheduler.schedule(task, trigger);
    }
    // A scheduler with virtual threads asks for the next instant before the task has begun.
    var instants = new ConcurrentSkipListSet<Instant>();
    Executor alike = alike(task);
    Runnable run =
        () -> {
          var instant = instants.pollFirst();
          if (instant == null) {
            task.run();
          } else {
            var leftOut = leftOut(task.toString(), trigger, instant, instants.higher(instant));
            run(new Due(method, instant, Duration.ZERO, alike, leftOut), task);
          }
        };
    var future =
        scheduler.schedule(
            new Routed(task, run),
            context -> {
              var next = trigger.nextExecution(context);
              if (next != null) {
                instants.add(next);
              }
              return next;
            });
    if (future != null) {
      schedules.removeIf(each -> each.future.isCancelled());
      schedules.add(new Cron(method, trigger, alike, future));
      inUse.accept(this);
    }
    return future;
  }

  /** The task of a scheduled method prints as "Class.method", through all of Spring's wrappers. */
  private static String methodOf(Runnable task) {
    var description = task.toString();
    return description.substring(description.lastIndexOf('.') + 1);
  }

  private Executor alike(Runnable task) {
    return late -> scheduler.schedule(new Routed(task, late), getClock().instant());
  }

  private Runnable periodic(Runnable task, Duration period) {
    var method = methodOf(task);
    if (!isGuarded.test(method)) {
      return task;
    }
    var due = new Due(method, null, period, alike(task), List.of());
    return new Routed(task, () -> run(due, task));
  }

  private List<Instant> leftOut(
      String job, Trigger trigger, Instant late, @Nullable Instant planned) {
    var end = planned != null ? planned : getClock().instant();
    var result = new ArrayList<Instant>();
    for (var each = after(trigger, late);
        each != null && each.isBefore(end);
        each = after(trigger, each)) {
      if (result.size() == MOST_LEFT_OUT) {
        JobGuard.log.warn("The scheduler has also left out {} from {} to {}", job, each, end);
        break;
      }
      result.add(each);
    }
    return result;
  }

  private static @Nullable Instant after(Trigger trigger, Instant instant) {
    return trigger.nextExecution(new SimpleTriggerContext(instant, instant, instant));
  }

  /** Makes a call count as a due time, if a method of that name has such a schedule. */
  void runAsDue(String method, Instant instant, Runnable call) {
    if (instant.isAfter(getClock().instant())) {
      return; // An instance whose clock is ahead must not make the job run early.
    }
    schedules.stream()
        .filter(each -> each.method.equals(method) && !each.future.isCancelled())
        .filter(each -> instant.equals(after(each.trigger, instant.minusSeconds(1))))
        .findFirst()
        .ifPresent(
            each -> run(new Due(method, instant, Duration.ZERO, each.alike, List.of()), call));
  }

  /**
   * Makes a call count as a run on demand, and returns whether it has reached the method's guard.
   */
  static boolean runAsManual(String method, JobRun manual, Runnable call) {
    return run(new Due(method, null, Duration.ZERO, Runnable::run, List.of(), manual), call);
  }

  private static boolean run(Due due, Runnable call) {
    RUNNING.set(due);
    try {
      call.run();
      return RUNNING.get() == null;
    } finally {
      RUNNING.remove();
    }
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
    return scheduler.schedule(periodic(task, Duration.ZERO), start);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return scheduler.scheduleAtFixedRate(periodic(task, period), start, period);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return scheduler.scheduleAtFixedRate(periodic(task, period), period);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return scheduler.scheduleWithFixedDelay(periodic(task, delay), start, delay);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return scheduler.scheduleWithFixedDelay(periodic(task, delay), delay);
  }
}
