package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@code @RunOnCoordinator} method or of {@code runOnce}. Until it is closed, it holds
 * a {@link Turn}, which is the permission to run the job.
 */
final class JobRun implements AutoCloseable {

  /** The trigger of a run. */
  enum Cause {
    SCHEDULER,
    /** A direct call of the method, not by the scheduler. */
    CALL,
    RUN_NOW
  }

  final String job;
  final String nameInMeters;
  final Cause cause;

  /**
   * Completes after the turn is released, so that a waiting caller can immediately request another
   * run.
   */
  final CompletableFuture<Job.Run> closed = new CompletableFuture<>();

  /** Whether the method runs asynchronously, because it is {@code @Async} or reactive. */
  volatile boolean detached;

  private final JobRunner runner;
  private final Turn turn;
  private volatile @Nullable Instant started;
  private volatile long startNanos;
  private volatile Job.@Nullable Run outcome;

  JobRun(JobRunner runner, String job, String nameInMeters, Cause cause, Turn turn) {
    this.runner = runner;
    this.job = job;
    this.nameInMeters = nameInMeters;
    this.cause = cause;
    this.turn = turn;
  }

  JobRun begin() {
    startNanos = System.nanoTime();
    started = Instant.now();
    runner.began(this);
    return this;
  }

  boolean holdsScheduler() {
    return cause == Cause.SCHEDULER && !detached;
  }

  /** Returns when the run began, or null if it has not. */
  @Nullable Instant started() {
    return started;
  }

  /** Records the outcome. Not called for a cancelled reactive run. */
  void end(@Nullable Throwable failure) {
    outcome = runner.ended(this, Duration.ofNanos(System.nanoTime() - startNanos), failure);
  }

  @Override
  public void close() {
    runner.closed(this);
    turn.close();
    var run = outcome;
    if (run != null) {
      closed.complete(run);
    } else {
      closed.cancel(false);
    }
  }
}
