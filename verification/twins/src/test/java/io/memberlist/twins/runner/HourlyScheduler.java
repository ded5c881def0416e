package io.memberlist.twins.runner;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Spring's scheduler, except that triggers fire only when an hour of the program's life strikes.
 * Each round has one. The hours lie in the future, so that no run is late on a slow machine.
 */
public final class HourlyScheduler extends ThreadPoolTaskScheduler {

  private static final long serialVersionUID = 1;

  private final transient List<Task> tasks = new CopyOnWriteArrayList<>();

  HourlyScheduler(Instant now) {
    setClock(Clock.fixed(now, ZoneOffset.UTC));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    var scheduled = new Task(task, trigger);
    tasks.add(scheduled);
    return scheduled;
  }

  /** Sets the clock, and starts the tasks that are due. */
  List<? extends Future<?>> strike(Instant hour) {
    setClock(Clock.fixed(hour, ZoneOffset.UTC));
    return tasks.stream()
        .filter(task -> task.isDueAt(hour))
        .map(task -> submit(task::run))
        .toList();
  }

  /** Ends all tasks, as an error does that strikes while Spring schedules the next execution. */
  public void loseTasks(Error error) {
    tasks.forEach(task -> task.completeExceptionally(error));
  }

  private final class Task extends CompletableFuture<Void> implements ScheduledFuture<Void> {
    private final Runnable body;
    private final Trigger trigger;
    private volatile @Nullable Instant next;

    Task(Runnable body, Trigger trigger) {
      this.body = TaskUtils.decorateTaskWithErrorHandler(body, null, true);
      this.trigger = trigger;
      next = trigger.nextExecution(new SimpleTriggerContext(getClock()));
    }

    boolean isDueAt(Instant hour) {
      return !isDone() && next != null && !next.isAfter(hour);
    }

    void run() {
      var context = new SimpleTriggerContext(getClock());
      body.run();
      context.update(next, getClock().instant(), getClock().instant());
      next = trigger.nextExecution(context);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return next == null ? 0 : unit.convert(Duration.between(getClock().instant(), next));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.SECONDS), other.getDelay(TimeUnit.SECONDS));
    }
  }
}
