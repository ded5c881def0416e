package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One run of a guarded method or of {@code runOnce}, from getting its turn to giving it back. */
final class JobRun implements AutoCloseable {

  /** On whose behalf the job runs. */
  enum Cause {
    SCHEDULER,
    /** Any other caller of the method. */
    CALL,
    RUN_NOW
  }

  final String job;
  final String nameInMeters;
  final Cause cause;

  /** Completes once the turn is back, so that whoever waits for it can ask for the next. */
  final CompletableFuture<Job.Run> closed = new CompletableFuture<>();

  /** Whether the method runs apart from its caller, being {@code @Async} or reactive. */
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

  /** Records the outcome, which a reactive run that is cancelled does not have. */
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
