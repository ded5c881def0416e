package io.memberlist.spring.internal.scheduling;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** A scheduled task's future that reports when the task is first cancelled through it. */
public final class WatchedFuture<V> implements ScheduledFuture<V> {

  private final ScheduledFuture<V> future;
  private final Runnable cancelled;
  private final AtomicBoolean reported = new AtomicBoolean();

  public WatchedFuture(ScheduledFuture<V> future, Runnable cancelled) {
    this.future = future;
    this.cancelled = cancelled;
  }

  @Override
  public boolean cancel(boolean interrupt) {
    boolean result = future.cancel(interrupt);
    if (!reported.getAndSet(true)) {
      cancelled.run();
    }
    return result;
  }

  /** Returns what the task has thrown, if that has ended it. A repeating task then runs no more. */
  public Optional<Throwable> failure() {
    try {
      // Future.state() could block: a trigger's future stands for whichever execution is next.
      if (future.isDone()) {
        future.get(0, TimeUnit.NANOSECONDS);
      }
    } catch (ExecutionException e) {
      return Optional.of(Objects.requireNonNullElse(e.getCause(), e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (CancellationException | TimeoutException _) {
      // It was cancelled, or has just been scheduled again.
    }
    return Optional.empty();
  }

  @Override
  public boolean isCancelled() {
    return future.isCancelled();
  }

  @Override
  public boolean isDone() {
    return future.isDone();
  }

  @Override
  public V get() throws InterruptedException, ExecutionException {
    return future.get();
  }

  @Override
  public V get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(timeout, unit);
  }

  @Override
  public long getDelay(TimeUnit unit) {
    return future.getDelay(unit);
  }

  @Override
  public int compareTo(Delayed other) {
    return future.compareTo(other instanceof WatchedFuture<?> watched ? watched.future : other);
  }
}
