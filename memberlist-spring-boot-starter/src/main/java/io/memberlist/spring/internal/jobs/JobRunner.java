package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.spring.internal.jobs.CronScheduler.Due;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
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
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/** Gets the turns for an application's jobs from the election, and records their runs. */
public final class JobRunner {

  /** The name in meters of all jobs that the application names at run time. */
  static final String NAMED_IN_CODE = "other";

  private static final Executor NEW_THREAD = new SimpleAsyncTaskExecutor("late-");

  /** The coordinator answers sooner, unless its node has stopped or runs in virtual time. */
  private static final long ANSWER_SECONDS = 2;

  private static final int MOST_NAMES = 1000;

  private final Coordinator election;
  private final BooleanSupplier alone;
  private final @Nullable ConfigurableApplicationContext context;
  private volatile @Nullable JobMeters meters;

  /** The latest due time of each name that has run without the election. */
  private final Map<String, Instant> ranAlone = new ConcurrentHashMap<>();

  /**
   * Creates a runner without meters.
   *
   * @param alone whether jobs may run without asking the election
   */
  public JobRunner(
      Coordinator election,
      BooleanSupplier alone,
      @Nullable ConfigurableApplicationContext context) {
    this.election = election;
    this.alone = alone;
    this.context = context;
  }

  public Coordinator election() {
    return election;
  }

  /** Registers the meters. It looks up beans, so the caller must hold no lock. */
  public void registerMeters() {
    if (context != null
        && ClassUtils.isPresent(
            "io.micrometer.core.instrument.MeterRegistry", getClass().getClassLoader())) {
      meters = JobMeters.register(election, context);
    }
  }

  void add(String job, Schedule schedule) {
    election.addJob(job, schedule.toString());
    var present = meters;
    if (present != null) {
      present.add(job, schedule);
    }
  }

  void remove(String job) {
    election.removeJob(job);
    var present = meters;
    if (present != null) {
      present.remove(job);
    }
  }

  /**
   * Returns a turn to run now. Otherwise, {@code late} may get one on a scheduler's thread.
   *
   * @param due why the scheduler calls the job, or null for any other caller
   * @param call identifies such another call
   */
  Optional<Turn> ask(String job, @Nullable Due due, Object call, Consumer<Turn> late) {
    if (alone.getAsBoolean()) {
      return Optional.of(() -> {});
    }
    var later = onScheduler(due == null ? null : due.scheduler(), late);
    if (due == null) {
      return election.call(call, later);
    }
    var instant = due.instant();
    if (instant == null) {
      return election.periodic(job, due.period(), later);
    }
    var answer = election.due(job, instant, later);
    due.leftOut().forEach(each -> election.leftOut(job, each));
    return await(answer);
  }

  /** Runs a due time on this thread if it is this instance's now, or later on the scheduler. */
  public void runOnce(String job, Instant due, Runnable work) {
    Consumer<Turn> late =
        turn -> {
          try {
            run(job, turn, work);
          } catch (RuntimeException | Error e) {
            JobGuard.log.error("{} failed", job, e);
          }
        };
    var turn =
        alone.getAsBoolean()
            ? takeAlone(job, due)
            : await(election.due(job, due, onScheduler(null, late)));
    turn.ifPresent(granted -> run(job, granted, work));
  }

  private Optional<Turn> takeAlone(String job, Instant due) {
    if (ranAlone.size() > MOST_NAMES) {
      ranAlone.clear();
    }
    return due.equals(ranAlone.put(job, due)) ? Optional.empty() : Optional.of(() -> {});
  }

  private void run(String job, Turn turn, Runnable work) {
    long start = System.nanoTime();
    Throwable failure = null;
    try {
      work.run();
    } catch (Throwable e) {
      failure = e;
      throw e;
    } finally {
      try (turn) {
        ended(job, NAMED_IN_CODE, start, failure);
      }
    }
  }

  /** Records a run that began at the given {@link System#nanoTime}. */
  void ended(String job, String nameInMeters, long start, @Nullable Throwable failure) {
    var duration = Duration.ofNanos(System.nanoTime() - start);
    election.ran(job, duration, failure);
    var present = meters;
    if (present != null) {
      present.ran(nameInMeters, duration, failure == null);
    }
  }

  /** A scheduler with a concurrency limit blocks its caller, which must not be the election. */
  private Consumer<Turn> onScheduler(@Nullable Executor own, Consumer<Turn> late) {
    return turn -> NEW_THREAD.execute(() -> submit(own, () -> late.accept(turn)));
  }

  private void submit(@Nullable Executor own, Runnable job) {
    try {
      (own != null ? own : scheduler()).execute(job);
    } catch (RejectedExecutionException e) {
      job.run(); // The application is stopping, but the hand-over waits for this job.
    }
  }

  private Executor scheduler() {
    var scheduler =
        context == null
            ? null
            : context.getBeanFactory().getBeanProvider(TaskScheduler.class).getIfUnique();
    return scheduler instanceof Executor executor ? executor : NEW_THREAD;
  }

  private static Optional<Turn> await(CompletableFuture<Optional<Turn>> answer) {
    try {
      return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      JobGuard.log.debug("The coordinator has not answered yet, so the job may run later", e);
    }
    answer.complete(Optional.empty());
    return answer.join();
  }

  /** Leaves the election, and removes the meters. */
  public void close() {
    election.close();
    var present = meters;
    if (present != null) {
      present.close();
    }
  }
}
