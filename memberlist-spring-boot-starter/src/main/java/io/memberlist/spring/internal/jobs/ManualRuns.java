package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.RunNowException.Reason;
import io.memberlist.cluster.internal.coordinator.JobView.AddedBy;
import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import io.memberlist.cluster.internal.runnow.RunFailures;
import io.memberlist.cluster.internal.runnow.RunRequests;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Starts this instance's scheduled jobs on demand, and asks the other instances to start theirs.
 * Shutdown waits for these runs in the same phase as for Spring's scheduler.
 */
final class ManualRuns implements SmartLifecycle {

  /** Starts a thread per run, so that a job can run even while another blocks the scheduler. */
  private final Executor newThread;

  private final Memberlist node;
  private final JobRunner runner;
  private final Map<String, Consumer<JobRun>> methods = new ConcurrentHashMap<>();
  private final Map<String, JobRun> running = new ConcurrentHashMap<>();
  private final RunRequests requests;
  private final RateLimitedLog refusals = RateLimitedLog.of(JobGuard.log, System::nanoTime);

  ManualRuns(Memberlist node, JobRunner runner, Executor newThread) {
    this.newThread = newThread;
    this.node = node;
    this.runner = runner;
    requests = RunRequests.open(node, runner.election(), this::start);
  }

  void add(String job, Consumer<JobRun> method) {
    methods.put(job, method);
  }

  void remove(String job) {
    methods.remove(job);
  }

  /**
   * Returns whether a job's schedule is disabled here and no other instance has registered the job.
   */
  private boolean isSwitchedOff(String job) {
    return runner.sources.stream().anyMatch(jobs -> jobs.isSwitchedOff(job))
        && runner.election().job(job).addedBy() == AddedBy.NOBODY
        && !runner.election().belongsToPeer(job);
  }

  /** Sends a direct call of a job to the instance that is assigned it. */
  void forward(String job, Runnable unscheduled) {
    requests.forward(job, unscheduled);
  }

  void awaitDelivery() {
    requests.awaitDelivery();
  }

  List<Runnable> withdrawCalls() {
    return requests.withdrawCalls();
  }

  /**
   * Runs a job on the instance that is assigned it. The caller may attach blocking stages to the
   * future.
   */
  CompletableFuture<Job.Run> runNow(String job) {
    var run = runner.isAlone() ? start(job, () -> {}) : requests.runNow(job);
    var result = new CompletableFuture<Job.Run>();
    var unused =
        run.whenCompleteAsync(
            (outcome, failure) -> {
              if (failure == null) {
                result.complete(outcome);
              } else {
                result.completeExceptionally(
                    failure instanceof RunNowException refusal ? report(job, refusal) : failure);
              }
            },
            // If the run has already ended, this thread may complete the result when no new thread
            // is available: the caller cannot have attached a blocking stage yet.
            run.isDone() ? task -> HandOff.orRunHere(newThread, task) : this::onNewThread);
    return result;
  }

  /**
   * Runs the completion on a new thread, retrying while none is available, because the caller's
   * stages must not block the channel. Runs it inline only if no thread is available and the node
   * has stopped.
   */
  private void onNewThread(Runnable completion) {
    try {
      HandOff.to(newThread, completion);
    } catch (NoThreadException _) {
      var unused =
          requests
              .pause()
              .thenAccept(nodeRuns -> {
                if (nodeRuns) {
                  onNewThread(completion);
                } else {
                  completion.run();
                }
              });
    }
  }

  /**
   * Returns the exception for a failed request. Also logs it, because a caller that starts a long
   * job may never check the future.
   */
  private RunNowException report(String job, RunNowException given) {
    boolean unscheduled =
        given.reason() == Reason.UNKNOWN_JOB || given.reason() == Reason.NO_INSTANCE;
    var refusal = unscheduled && isSwitchedOff(job) ? RunFailures.switchedOff(job) : given;
    refusals.logEscaped(
        refusal.reason() == Reason.ALREADY_RUNNING ? Level.INFO : Level.WARN,
        "runNow failed: " + refusal.getMessage());
    return refusal;
  }

  /**
   * Starts a job here unless it is already running. The election's own check misses direct calls,
   * and the runs of a test's only instance, which bypass the election.
   */
  private CompletableFuture<Job.Run> start(String job, Turn turn) {
    var method = methods.get(job);
    var run = new JobRun(runner, job, job, JobRun.Cause.RUN_NOW, () -> end(job, turn));
    if (method == null) {
      return refuse(Reason.UNKNOWN_JOB, job, turn);
    }
    if (runner.running().stream().anyMatch(each -> each.job.equals(job))
        || running.putIfAbsent(job, run) != null) {
      return refuse(Reason.ALREADY_RUNNING, job, turn);
    }
    try {
      HandOff.to(newThread, () -> run(method, run));
    } catch (NoThreadException e) {
      run.close();
      JobGuard.log.error("Could not run {} on demand: {}", job, e.getMessage());
      return CompletableFuture.failedFuture(RunFailures.of(Reason.NO_INSTANCE, job, ""));
    }
    return run.closed;
  }

  private static void run(Consumer<JobRun> method, JobRun run) {
    JobGuard.log.info("Running {} on demand", run.job);
    try {
      method.accept(run);
    } catch (RuntimeException | Error e) {
      JobGuard.log.error("{} failed", run.job, e);
    }
  }

  private void end(String job, Turn turn) {
    running.remove(job);
    turn.close();
  }

  private CompletableFuture<Job.Run> refuse(Reason reason, String job, Turn turn) {
    turn.close();
    return CompletableFuture.failedFuture(RunFailures.of(reason, job, node.config().name()));
  }

  /**
   * Waits for the job's run on demand to end. Prevents overlapping runs when no election is used.
   */
  void awaitEnd(String job) {
    var run = running.get(job);
    if (run != null) {
      run.closed.handle((outcome, failure) -> true).join();
    }
  }

  @Override
  public int getPhase() {
    return ExecutorConfigurationSupport.DEFAULT_PHASE;
  }

  @Override
  public boolean isRunning() {
    return !running.isEmpty();
  }

  @Override
  public void start() {}

  @Override
  public void stop() {}

  /**
   * Calls back when all runs on demand have ended. Spring waits at most its timeout per shutdown
   * phase.
   */
  @Override
  public void stop(Runnable callback) {
    var ends =
        running.values().stream().map(run -> run.closed).toArray(CompletableFuture<?>[]::new);
    var unused = CompletableFuture.allOf(ends).whenComplete((all, cancelled) -> callback.run());
  }

  void close() {
    requests.close();
  }
}
