package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.spring.internal.jobs.CronScheduler.Due;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/** Lets the guarded methods of one bean run only when the coordinator gives them a turn. */
public final class JobGuard implements MethodInterceptor {

  /** Carries a due time across {@code @Async}, which moves the call to another thread. */
  public static final MethodInterceptor BEFORE_ASYNC =
      invocation -> {
        var due = CronScheduler.take(invocation.getMethod());
        ((ProxyMethodInvocation) invocation).setUserAttribute(Due.class.getName(), due);
        return invocation.proceed();
      };

  static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private static final Executor NEW_THREAD = new SimpleAsyncTaskExecutor("late-");

  /** The coordinator answers sooner, unless its node has stopped or runs in virtual time. */
  private static final long ANSWER_SECONDS = 2;

  /**
   * Identifies a deferred call. Its text is logged, and so leaves out the arguments. Its hash is
   * fixed at the call, because an argument may change while the call waits.
   */
  private record Call(JobGuard bean, Method method, List<Object> arguments, int hash) {
    Call(JobGuard bean, Method method, List<Object> arguments) {
      this(bean, method, arguments, Objects.hash(bean, method, arguments));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Call that
          && bean == that.bean
          && method.equals(that.method)
          && arguments.equals(that.arguments);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public String toString() {
      return bean.name(method);
    }
  }

  private final String beanName;
  private final Supplier<Optional<Coordinator>> coordinator;
  private final Supplier<@Nullable Executor> scheduler;

  /**
   * Creates the guard of a bean.
   *
   * @param scheduler looks up the application's scheduler, which runs deferred calls
   */
  public JobGuard(
      String beanName,
      Supplier<Optional<Coordinator>> coordinator,
      Supplier<@Nullable Executor> scheduler) {
    this.beanName = beanName;
    this.coordinator = coordinator;
    this.scheduler = scheduler;
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    var invocation = (ProxyMethodInvocation) call;
    if (JobShapes.isReactive(invocation.getMethod())) {
      return ReactiveJobs.guard(invocation, this);
    }
    var turn = ask(invocation, late -> runLate(invocation, late));
    if (turn.isEmpty()) {
      return nothing(invocation.getMethod().getReturnType());
    }
    try {
      return invocation.proceed();
    } finally {
      turn.get().close();
    }
  }

  private void runLate(MethodInvocation invocation, Turn turn) {
    try (turn) {
      invocation.proceed();
    } catch (Throwable e) {
      log.error("{} failed", invocation.getMethod(), e);
    }
  }

  /** Returns a turn to run now. Otherwise, {@code late} may get one on a scheduler's thread. */
  Optional<Turn> ask(ProxyMethodInvocation invocation, Consumer<Turn> late) {
    var method = invocation.getMethod();
    var due =
        invocation.getUserAttribute(Due.class.getName()) instanceof Due carried
            ? carried
            : CronScheduler.take(method);
    // A scheduler with a concurrency limit blocks its caller, which must not be the election.
    Consumer<Turn> later = turn -> NEW_THREAD.execute(() -> submit(due, () -> late.accept(turn)));
    var election = coordinator.get().orElse(null);
    if (election == null) {
      return Optional.empty();
    }
    if (due != null) {
      var answer = election.due(name(method), due.instant(), later);
      due.leftOut().forEach(instant -> election.leftOut(name(method), instant));
      return await(answer);
    }
    var arguments = Arrays.asList(invocation.getArguments());
    int continuation = KotlinDetector.isSuspendingFunction(method) ? 1 : 0;
    return election.call(
        new Call(this, method, arguments.subList(0, arguments.size() - continuation)), later);
  }

  private String name(Method method) {
    return CronJobs.name(beanName, method);
  }

  private void submit(@Nullable Due due, Runnable job) {
    var executor = due != null ? due.scheduler() : scheduler.get();
    try {
      (executor != null ? executor : NEW_THREAD).execute(job);
    } catch (RejectedExecutionException e) {
      job.run(); // The application is stopping, but the hand-over waits for this job.
    }
  }

  private static Optional<Turn> await(CompletableFuture<Optional<Turn>> answer) {
    try {
      return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("The coordinator has not answered yet, so the job may run later", e);
    }
    answer.complete(Optional.empty());
    return answer.join();
  }

  /** Returns what a call that does not run returns. */
  private static @Nullable Object nothing(Class<?> type) {
    if (type.isPrimitive() && type != void.class) {
      return Array.get(Array.newInstance(type, 1), 0);
    }
    if (type != Object.class && type.isAssignableFrom(CompletableFuture.class)) {
      return CompletableFuture.completedFuture(null);
    }
    return type == Optional.class ? Optional.empty() : null;
  }
}
