package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.coordinator.Period;
import io.memberlist.spring.internal.jobs.JobCall.Due;
import io.memberlist.spring.internal.scheduling.RoutedTasks;
import io.memberlist.spring.internal.scheduling.WatchedFuture;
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
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Wraps a scheduler to pass each call's due time or period to the job's guard. Spring does not
 * expose these, and the current time is no substitute: a job starts late if the scheduler is busy
 * or the process was paused.
 */
final class JobScheduler implements TaskScheduler {

  private record Cron(String method, Times times, Executor alike, ScheduledFuture<?> future) {}

  /**
   * Computes a trigger's due times. A trigger without a time zone uses that of the scheduler's
   * clock.
   */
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

  /**
   * The maximum number of skipped due times that one late call reports to the election. Any excess
   * is only logged.
   */
  private static final int MOST_LEFT_OUT = 1000;

  private final TaskScheduler scheduler;
  private final Predicate<String> isGuarded;
  private final ScheduledJobs jobs;
  private final Consumer<JobScheduler> inUse;
  private final Queue<Cron> schedules = new ConcurrentLinkedQueue<>();

  /**
   * Wraps a scheduler. Tasks whose method name fails {@code isGuarded} are passed on unchanged.
   *
   * @param inUse called whenever a guarded cron task has been scheduled
   */
  JobScheduler(
      TaskScheduler scheduler,
      Predicate<String> isGuarded,
      ScheduledJobs jobs,
      Consumer<JobScheduler> inUse) {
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
    var scheduled = jobs.scheduled(task, Schedule.Part.cron(times::after));
    // Queue the due times, because with virtual threads Spring may compute the next one before the
    // task for the current one has begun.
    var instants = new ConcurrentSkipListSet<Instant>();
    var routed = new RoutedTasks(task, jobs.callOf(task));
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
              // Spring's TaskSchedulerRouter hides the chosen scheduler's clock, so take it from
              // the context.
              times.clock = context.getClock();
              var next = trigger.nextExecution(context);
              if (next != null) {
                instants.add(next);
              }
              return next;
            });
    if (future == null) {
      return null;
    }
    forgetCancelled();
    schedules.add(new Cron(method, times, alike, future));
    inUse.accept(this);
    return jobs.repeating.watch(task, future, scheduled.cancelled());
  }

  /** Drops cancelled schedules, so that their beans can be garbage-collected. */
  void forgetCancelled() {
    schedules.removeIf(each -> each.future.isCancelled());
  }

  /**
   * Returns a task's method name. Even inside Spring's wrappers, the task prints as "Class.method".
   */
  private static String methodOf(Runnable task) {
    var description = task.toString();
    return description.substring(description.lastIndexOf('.') + 1);
  }

  private Executor alike(RoutedTasks routed) {
    return late -> scheduler.schedule(routed.running(late), getClock().instant());
  }

  /** Schedules a task that has no trigger, by passing it or its replacement to {@code schedule}. */
  private ScheduledFuture<?> periodic(
      Runnable task,
      Instant start,
      Period period,
      Function<Runnable, ScheduledFuture<?>> schedule) {
    var method = methodOf(task);
    if (!isGuarded.test(method)) {
      return schedule.apply(task);
    }
    var first = Instant.now().plus(Duration.between(getClock().instant(), start));
    var scheduled = jobs.scheduled(task, Schedule.Part.periodic(period, first));
    var own =
        period.equals(Period.NONE)
            ? period
            : new Period(period.length(), period.isRate(), scheduled.index());
    var routed = new RoutedTasks(task, jobs.callOf(task));
    var alike = alike(routed);
    var future =
        schedule.apply(
            routed.running(() -> new Due(method, task, alike, null, own, List.of()).run()));
    return period.equals(Period.NONE) || future == null // A stub of a scheduler returns none.
        ? new WatchedFuture<>(future, scheduled.cancelled())
        : jobs.repeating.watch(task, future, scheduled.cancelled());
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

  /**
   * Returns an executor on the method's scheduler, if {@code instant} is one of its past due times.
   */
  Optional<Executor> schedulerOf(String method, Instant instant) {
    if (instant.isAfter(getClock().instant())) {
      return Optional.empty(); // A peer whose clock is ahead must not make the job run early.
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
    return periodic(task, start, Period.NONE, each -> scheduler.schedule(each, start));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return periodic(
        task,
        start,
        new Period(period, true),
        each -> scheduler.scheduleAtFixedRate(each, start, period));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return periodic(
        task,
        getClock().instant(),
        new Period(period, true),
        each -> scheduler.scheduleAtFixedRate(each, period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return periodic(
        task,
        start,
        new Period(delay, false),
        each -> scheduler.scheduleWithFixedDelay(each, start, delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return periodic(
        task,
        getClock().instant(),
        new Period(delay, false),
        each -> scheduler.scheduleWithFixedDelay(each, delay));
  }
}
