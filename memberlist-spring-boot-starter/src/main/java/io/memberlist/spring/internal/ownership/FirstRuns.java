package io.memberlist.spring.internal.ownership;

import io.memberlist.spring.internal.scheduling.RoutedTasks;
import io.memberlist.spring.internal.scheduling.WatchedFuture;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.PeriodicTrigger;

/**
 * Wraps a scheduler to repeat a periodic task once if it has asked what this instance owns before
 * the keys were first divided. It was told that the instance owns nothing, and its next run may be
 * a day away.
 */
final class FirstRuns implements TaskScheduler {

  private final TaskScheduler scheduler;
  private final CompletionStage<Void> divided;
  private final ScopedValue<Periodic> current = ScopedValue.newInstance();

  /**
   * Wraps a scheduler.
   *
   * @param onEarlyCall registers what runs on a thread that asks too early, and returns the stage
   *     of the first division
   */
  FirstRuns(TaskScheduler scheduler, Function<Runnable, CompletionStage<Void>> onEarlyCall) {
    this.scheduler = scheduler;
    divided = onEarlyCall.apply(this::askedEarly);
  }

  private void askedEarly() {
    if (current.isBound()) {
      current.get().owed = true;
    }
  }

  private final class Periodic {
    final Runnable task;
    final RoutedTasks routed;
    final AtomicBoolean repeatPlanned = new AtomicBoolean();

    /** Regular runs share it, because some schedulers overlap them. The repeat runs alone. */
    final ReadWriteLock runs = new ReentrantReadWriteLock();

    /** Whether the latest run has asked too early. */
    volatile boolean owed;

    volatile boolean cancelled;

    Periodic(Runnable task) {
      this.task = task;
      routed = new RoutedTasks(task);
    }

    void run() {
      runs.readLock().lock();
      try {
        owed = false;
        ScopedValue.where(current, this).run(task);
      } finally {
        runs.readLock().unlock();
        if (owed && !repeatPlanned.getAndSet(true)) {
          var unused = divided.thenRun(this::planRepeat);
        }
      }
    }

    private void planRepeat() {
      var unused = scheduler.schedule(routed.running(this::repeat), getClock().instant());
    }

    private void repeat() {
      runs.writeLock().lock();
      try {
        if (owed && !cancelled) {
          task.run();
        }
      } finally {
        runs.writeLock().unlock();
      }
    }
  }

  private ScheduledFuture<?> periodic(
      Runnable task, Function<Runnable, ScheduledFuture<?>> schedule) {
    var periodic = new Periodic(task);
    return new WatchedFuture<>(
        schedule.apply(periodic.routed.running(periodic::run)), () -> periodic.cancelled = true);
  }

  @Override
  public Clock getClock() {
    return scheduler.getClock();
  }

  @Override
  public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    if (!(trigger instanceof PeriodicTrigger)) {
      return scheduler.schedule(task, trigger);
    }
    return periodic(task, each -> Objects.requireNonNull(scheduler.schedule(each, trigger)));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Instant start) {
    return scheduler.schedule(task, start);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return periodic(task, each -> scheduler.scheduleAtFixedRate(each, start, period));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return periodic(task, each -> scheduler.scheduleAtFixedRate(each, period));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
    return periodic(task, each -> scheduler.scheduleWithFixedDelay(each, start, delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
    return periodic(task, each -> scheduler.scheduleWithFixedDelay(each, delay));
  }
}
