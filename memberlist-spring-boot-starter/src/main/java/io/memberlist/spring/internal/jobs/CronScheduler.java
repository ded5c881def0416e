package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Period;
import io.memberlist.spring.internal.jobs.JobCall.Due;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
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

  private record Cron(String method, Times times, Executor alike, ScheduledFuture<?> future) {}

  /** The due times of a trigger. One without a zone takes that of its scheduler's clock. */
  private static final class Times {
    private final Trigger trigger;
    private volatile Clock clock;

    Times(Trigger trigger, Clock clock) {
      this.trigger = trigger;
      this.clock = clock;
    }

    @Nullable Instant after(Instant instant) {
      var context = new SimpleTriggerContext(clock);
      context.update(instant, instant, instant);
      return trigger.nextExecution(context);
    }
  }

  /** The most due times that are reported after one pause. The log says if there were more. */
  private static final int MOST_LEFT_OUT = 1000;

  private final TaskScheduler scheduler;
  private final Predicate<String> isGuarded;
  private final ScheduledJobs jobs;
  private final Consumer<CronScheduler> inUse;
  private final Queue<Cron> schedules = new ConcurrentLinkedQueue<>();

  /**
   * Wraps a scheduler. Tasks whose method name does not match are passed on as they are.
   *
   * @param inUse is told whenever one that matches has been scheduled
   */
  public CronScheduler(
      TaskScheduler scheduler,
      Predicate<String> isGuarded,
      ScheduledJobs jobs,
      Consumer<CronScheduler> inUse) {
    this.jobs = jobs;
    this.inUse = inUse;
    this.scheduler = scheduler;
    this.isGuarded = isGuarded;
  }

  @Override
  public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    var method = methodOf(task);
    if (!(trigger instanceof CronTrigger) || !isGuarded.test(method)) {
      return scheduler.schedule(task, trigger);
    }
    var times = new Times(trigger, getClock());
    jobs.scheduled(task, Schedule.Part.cron(times::after));
    // A scheduler with virtual threads asks for the next instant before the task has begun.
    var instants = new ConcurrentSkipListSet<Instant>();
    var routed = new RoutedTasks(task, jobs);
    Executor alike = alike(routed);
    Runnable run =
        () -> {
          var instant = instants.pollFirst();
          if (instant == null) {
            task.run();
          } else {
            var leftOut = leftOut(task.toString(), times, instant, instants.higher(instant));
            new Due(method, task, alike, instant, Period.NONE, leftOut).run();
          }
        };
    var future =
        scheduler.schedule(
            routed.running(run),
            context -> {
              // Spring's router of tasks does not tell the clock of the scheduler that it chooses.
              times.clock = context.getClock();
              var next = trigger.nextExecution(context);
              if (next != null) {
                instants.add(next);
              }
              return next;
            });
    if (future != null) {
      forgetCancelled();
      schedules.add(new Cron(method, times, alike, future));
      inUse.accept(this);
    }
    return future;
  }

  /** Drops the schedules that have ended, since each refers to its bean. */
  public void forgetCancelled() {
    schedules.removeIf(each -> each.future.isCancelled());
  }

  /** The task of a scheduled method prints as "Class.method", through all of Spring's wrappers. */
  private static String methodOf(Runnable task) {
    var description = task.toString();
    return description.substring(description.lastIndexOf('.') + 1);
  }

  private Executor alike(RoutedTasks routed) {
    return late -> scheduler.schedule(routed.running(late), getClock().instant());
  }

  private Runnable periodic(Runnable task, Instant start, Period period) {
    var method = methodOf(task);
    if (!isGuarded.test(method)) {
      return task;
    }
    var first = Instant.now().plus(Duration.between(getClock().instant(), start));
    jobs.scheduled(task, Schedule.Part.periodic(period, first));
    var routed = new RoutedTasks(task, jobs);
    var alike = alike(routed);
    return routed.running(() -> new Due(method, task, alike, null, period, List.of()).run());
  }

  private List<Instant> leftOut(String job, Times times, Instant late, @Nullable Instant planned) {
    var end = planned != null ? planned : getClock().instant();
    var result = new ArrayList<Instant>();
    for (var each = times.after(late);
        each != null && each.isBefore(end);
        each = times.after(each)) {
      if (result.size() == MOST_LEFT_OUT) {
        JobGuard.log.warn("The scheduler has also left out {} from {} to {}", job, each, end);
        break;
      }
      result.add(each);
    }
    return result;
  }

  /** Returns where a method of that name runs, if its schedule has such a due time. */
  Optional<Executor> schedulerOf(String method, Instant instant) {
    if (instant.isAfter(getClock().instant())) {
      return Optional.empty(); // An instance whose clock is ahead must not make the job run early.
    }
    return schedules.stream()
        .filter(each -> each.method.equals(method) && !each.future.isCancelled())
        .filter(each -> instant.equals(each.times.after(instant.minusSeconds(1))))
        .findFirst()
        .map(Cron::alike);
  }

  @Override
  public Clock getClock() {
    return scheduler.getClock();
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    return scheduler.schedule(periodic(task, start, Period.NONE), start);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return scheduler.scheduleAtFixedRate(
        periodic(task, start, new Period(period, true)), start, period);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return scheduler.scheduleAtFixedRate(
        periodic(task, getClock().instant(), new Period(period, true)), period);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return scheduler.scheduleWithFixedDelay(
        periodic(task, start, new Period(delay, false)), start, delay);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return scheduler.scheduleWithFixedDelay(
        periodic(task, getClock().instant(), new Period(delay, false)), delay);
  }
}
