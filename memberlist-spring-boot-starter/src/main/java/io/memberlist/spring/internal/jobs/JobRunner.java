package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.cluster.internal.coordinator.Election;
import io.memberlist.cluster.internal.coordinator.JobView;
import io.memberlist.cluster.internal.coordinator.Period;
import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import io.memberlist.spring.internal.beans.ApplicationThreads;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.jobs.JobCall.Due;
import io.memberlist.spring.internal.jobs.JobCall.Granted;
import io.memberlist.spring.internal.jobs.JobRun.Cause;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/** Asks the election for permission to run the application's jobs, and records their runs. */
final class JobRunner {

  /** The meter tag value shared by all {@code runOnce} jobs, whose names are chosen at run time. */
  static final String NAMED_IN_CODE = "other";

  /**
   * How long to wait for the election to say whether a job may run now. The answer normally comes
   * much sooner, but may not come if the node stops or uses virtual time.
   */
  private static final long ANSWER_SECONDS = 2;

  private static final int MOST_NAMES = 10_000;

  /** The turn of a run that the election has no part in. */
  private static final Turn UNELECTED = () -> {};

  /** The jobs of each context that shares this coordinator. */
  final Set<ScheduledJobs> sources = ConcurrentHashMap.newKeySet();

  private final Memberlist node;
  private final Coordinator coordinator;
  private final Election election;
  private final BooleanSupplier alone;
  private final ConfigurableApplicationContext context;
  private final TaskDecorator decorator;
  private final Executor newThread;
  private final boolean callsStandForTicks;
  private final ManualRuns manualRuns;
  private final Map<String, JobTimes> times = new ConcurrentHashMap<>();

  /**
   * For each job, the action that calls its method on the current bean. A Spring Cloud refresh can
   * replace the bean.
   */
  private final Map<String, Consumer<JobRun>> calls = new ConcurrentHashMap<>();

  private final Set<JobRun> running = ConcurrentHashMap.newKeySet();
  private volatile @Nullable JobMeters meters;

  /** The thread that stops an application which makes its last calls itself; null until then. */
  private volatile @Nullable Thread lastCaller;

  /** For each {@code runOnce} name, the last due time that ran without an election. */
  private final Map<String, Instant> ranAlone = new ConcurrentHashMap<>();

  /**
   * Creates a runner without meters.
   *
   * @param alone whether jobs may run without asking the election
   */
  JobRunner(
      Memberlist node,
      Coordinator coordinator,
      BooleanSupplier alone,
      ConfigurableApplicationContext context) {
    this.node = node;
    this.coordinator = coordinator;
    this.election = coordinator.election();
    this.alone = alone;
    this.context = context;
    decorator = new SchedulerDecorator(context.getBeanFactory());
    callsStandForTicks = TestMode.isInMemory(context.getEnvironment());
    var threads = ApplicationThreads.of(context);
    newThread = ApplicationThreads.perJob(threads, "late-");
    manualRuns = new ManualRuns(node, this, ApplicationThreads.perJob(threads, "run-now-"));
    election.atEachTick(() -> sources.forEach(jobs -> jobs.repeating.cancelDead()));
  }

  Coordinator coordinator() {
    return coordinator;
  }

  ManualRuns manualRuns() {
    return manualRuns;
  }

  Election election() {
    return election;
  }

  boolean isAlone() {
    return alone.getAsBoolean();
  }

  /**
   * Returns whether the application runs in virtual time, in which a test calls a job on each
   * instance in place of the scheduler.
   */
  boolean callsStandForTicks() {
    return callsStandForTicks;
  }

  /** Registers the meters. It looks up beans, so the caller must hold no lock. */
  void registerMeters() {
    if (ClassUtils.isPresent(
        "io.micrometer.core.instrument.MeterRegistry", getClass().getClassLoader())) {
      meters = JobMeters.register(node, election, context);
    }
  }

  /**
   * Adds a scheduled job. {@code task} calls its method, for the runs that have no task of
   * Spring's.
   */
  void add(String job, Schedule schedule, Method method, Runnable task) {
    times.put(job, new JobTimes(schedule, Instant.now()));
    calls.put(job, run -> new Granted(method, run).run(task));
    manualRuns.add(job, run -> new Granted(method, run).run(() -> decorator.decorate(task).run()));
    election.addJob(job, schedule.toString());
    var present = meters;
    if (present != null) {
      present.add(job, schedule);
    }
  }

  void remove(String job) {
    election.removeJob(job);
    manualRuns.remove(job);
    times.remove(job);
    calls.remove(job);
    var present = meters;
    if (present != null) {
      present.remove(job);
    }
  }

  void schedulerBegins(String job) {
    var own = times.get(job);
    if (own != null) {
      own.scheduled(Instant.now());
    }
  }

  /** Returns the job's timing state, or null unless this instance schedules the job. */
  @Nullable JobTimes times(String job) {
    return times.get(job);
  }

  List<JobRun> running() {
    return List.copyOf(running);
  }

  /**
   * Returns a run if a call by the scheduler may proceed now. Otherwise {@code late} may receive
   * one later.
   */
  Optional<JobRun> askScheduled(String job, Due due, Consumer<JobRun> late) {
    var now = Instant.now();
    var instant = due.instant;
    var own = times.get(job);
    if (own != null) {
      // If the scheduler calls slightly early, record the due time instead of the current time.
      // Otherwise the same due time would be reported as the next one.
      own.called(instant != null && instant.isAfter(now) ? instant : now);
      var unused = due.returned.thenAccept(own::returned);
    }
    // A late run goes to the bean that has the job by then. That also serves a call that comes
    // while the bean is being replaced, when the job is unregistered but Spring still schedules it.
    Consumer<JobRun> call =
        run -> {
          if (times.get(job) == own) {
            late.accept(run);
          } else {
            runOnCurrentBean(run);
          }
        };
    var later = onScheduler(due.scheduler, turn -> call.accept(scheduledRun(job, turn)));
    Optional<Turn> turn;
    if (isAlone()) {
      manualRuns.awaitEnd(job);
      turn = Optional.of(UNELECTED);
    } else if (instant == null) {
      turn = election.periodic(job, due.period, later);
    } else {
      var answer = coordinator.due(job, instant, later);
      due.leftOut.forEach(each -> election.leftOut(job, each));
      turn = await(answer);
    }
    if (turn.isEmpty() && own != null) {
      noteRefusal(job, due, own, now);
    } else if (own != null) {
      own.granted();
    }
    return turn.map(granted -> scheduledRun(job, granted));
  }

  private void noteRefusal(String job, Due due, JobTimes own, Instant now) {
    if (due.period.equals(Period.NONE)) {
      var view = election.job(job);
      var holder = view.job().instance();
      boolean elsewhere = holder != null && !holder.equals(node.config().name());
      own.refused(due.instant != null ? due.instant : now, elsewhere, lastRun(view));
    } else if (election.keepsCall(job)) {
      own.kept(now, due.period);
    }
  }

  /** Passes a missed due time to the context that has the job. */
  void makeUp(String job, Instant due) {
    sources.forEach(jobs -> jobs.fire(job, due));
  }

  /**
   * Offers to run a job for a due time that passed before this instance's scheduler started. If the
   * election permits that, the job runs on the scheduler.
   */
  void supply(String job, Instant due, Executor scheduler) {
    election.due(
        job,
        due,
        CompletableFuture.completedFuture(Optional.empty()),
        onScheduler(scheduler, turn -> runOnCurrentBean(scheduledRun(job, turn))));
  }

  private void runOnCurrentBean(JobRun run) {
    var call = calls.get(run.job);
    if (call != null) {
      call.accept(run);
    } else {
      election.skipCall(run.job, "its task was cancelled or its bean destroyed before it began");
      run.close();
    }
  }

  private JobRun scheduledRun(String job, Turn turn) {
    return new JobRun(this, job, job, Cause.SCHEDULER, turn);
  }

  /**
   * Returns the latest run that has ended or was lost with its instance, or null if none is known.
   */
  static Job.@Nullable Run lastRun(JobView view) {
    return view.lost() != null ? view.lost() : view.job().lastRun();
  }

  /**
   * Like {@link #askScheduled}, for a call that every instance makes. Equal calls that are deferred
   * together are merged into one.
   */
  Optional<JobRun> askCalled(String job, Object call, Consumer<JobRun> late) {
    var turn =
        isAlone() || (lastCaller != null && election.isOnItsOwn())
            ? Optional.of(UNELECTED)
            : election.call(call, lateCall(job, late));
    return turn.map(granted -> calledRun(job, granted));
  }

  /**
   * Returns a run for a direct call of a job if this instance has the job, and otherwise sends the
   * call to the instance that has it. If no instance schedules the job, the call runs here.
   *
   * @param late receives the run if that becomes known only after the call
   */
  Optional<JobRun> askForwarded(String job, Consumer<JobRun> late) {
    if (isAlone()
        || (!times.containsKey(job) && election.isUnscheduled(job))
        || (lastCaller != null && !election.wasSeenOnPeer(job))) {
      return Optional.of(calledRun(job, UNELECTED));
    }
    var turn = election.callIfHolder(job);
    if (turn.isEmpty()) {
      manualRuns.forward(job, () -> lateCall(job, late).accept(UNELECTED));
    }
    return turn.map(granted -> calledRun(job, granted));
  }

  /**
   * Makes the waiting calls that no other instance could make, one after another on this thread.
   * Further such calls run at once, because this instance will never be given their jobs.
   */
  void makeLastCalls() {
    lastCaller = Thread.currentThread();
    if (election.isOnItsOwn()) {
      election.withdrawCalls().forEach(call -> call.accept(UNELECTED));
    }
    manualRuns.withdrawCalls().forEach(Runnable::run);
  }

  private Consumer<Turn> lateCall(String job, Consumer<JobRun> late) {
    return onScheduler(null, turn -> late.accept(calledRun(job, turn)));
  }

  private JobRun calledRun(String job, Turn turn) {
    return new JobRun(this, job, job, Cause.CALL, turn);
  }

  /**
   * Runs the work on this thread if the election permits it now. If permitted later, the work runs
   * in the background, normally on the scheduler.
   */
  void runOnce(String job, Instant due, Runnable work) {
    Consumer<Turn> late =
        turn -> {
          try {
            run(job, turn, work);
          } catch (RuntimeException | Error e) {
            JobGuard.log.error("{} failed", job, e);
          }
        };
    var turn =
        isAlone() ? takeAlone(job, due) : await(coordinator.due(job, due, onScheduler(null, late)));
    turn.ifPresent(granted -> run(job, granted, work));
  }

  private Optional<Turn> takeAlone(String job, Instant due) {
    if (ranAlone.size() > MOST_NAMES) {
      ranAlone.clear();
    }
    return due.equals(ranAlone.put(job, due)) ? Optional.empty() : Optional.of(UNELECTED);
  }

  private void run(String job, Turn turn, Runnable work) {
    var run = new JobRun(this, job, NAMED_IN_CODE, Cause.SCHEDULER, turn).begin();
    Throwable failure = null;
    try (var _ = CodeRun.begin(Runners.SOME)) {
      work.run();
    } catch (Throwable e) {
      failure = e;
      throw e;
    } finally {
      try (run) {
        run.end(failure);
      }
    }
  }

  void began(JobRun run) {
    var own = times.get(run.job);
    if (own != null && run.cause == Cause.SCHEDULER) {
      own.began();
    }
    running.add(run);
  }

  /** Records a run that has just ended, and returns that record. */
  Job.Run ended(JobRun run, Duration duration, @Nullable Throwable failure) {
    var record = election.ran(run.job, duration, failure);
    var present = meters;
    if (present != null) {
      present.ran(run.nameInMeters, duration, failure == null);
    }
    return record;
  }

  void closed(JobRun run) {
    var own = times.get(run.job);
    if (own != null && run.cause == Cause.SCHEDULER) {
      own.ended();
    }
    running.remove(run);
  }

  /**
   * Returns a callback that submits {@code late} to the scheduler from a new thread. A scheduler
   * with a concurrency limit could otherwise block the election. The last calls run on the thread
   * that makes them, so that the application stops only when they have ended.
   */
  private Consumer<Turn> onScheduler(@Nullable Executor own, Consumer<Turn> late) {
    return turn -> {
      Runnable job = () -> late.accept(turn);
      if (Thread.currentThread().equals(lastCaller)) {
        runHere(job, "the application was stopping");
      } else {
        HandOff.to(newThread, () -> submit(own, job));
      }
    };
  }

  private void submit(@Nullable Executor own, Runnable job) {
    try {
      HandOff.to(own != null ? own : scheduler(), job);
    } catch (NoThreadException _) {
      runHere(job, "its scheduler was short of threads");
    } catch (RejectedExecutionException _) {
      // The scheduler has shut down, but the hand-over waits for this job, so run it here.
      runHere(job, "the application was stopping");
    }
  }

  private void runHere(Runnable job, String circumstance) {
    try {
      decorator.decorate(job).run();
    } catch (RuntimeException | Error e) {
      JobGuard.log.error("A job failed while " + circumstance, e);
    }
  }

  private Executor scheduler() {
    var scheduler = context.getBeanFactory().getBeanProvider(TaskScheduler.class).getIfUnique();
    return scheduler instanceof Executor executor ? executor : newThread;
  }

  private static Optional<Turn> await(CompletableFuture<Optional<Turn>> answer) {
    try {
      return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      JobGuard.log.debug("The coordinator has not answered yet, so the job may run later", e);
    }
    answer.complete(Optional.empty());
    return answer.join();
  }

  /**
   * Leaves the election and stops handling runs on demand. While a job is still running, it only
   * passes the due times on: the others must hear how that job ends, and it may call theirs.
   */
  void leaveElection() {
    if (election.isBusy()) {
      election.passOnDueTimes();
    } else {
      closeChannels();
    }
  }

  private void closeChannels() {
    election.close();
    manualRuns.close();
  }

  /** Leaves the election, and removes the meters. */
  void close() {
    closeChannels();
    var present = meters;
    if (present != null) {
      present.close();
    }
  }
}
