package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.spring.internal.jobs.JobCall.Due;
import io.memberlist.spring.internal.jobs.JobCall.Granted;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/** Intercepts a bean's {@code @RunOnCoordinator} methods, and runs, defers or skips each call. */
final class JobGuard implements MethodInterceptor {

  static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  /**
   * A guarded method and its cluster-wide job name.
   *
   * @param forwarded whether its direct calls go to the job's holder
   */
  private record Guarded(
      String name, Method method, boolean scheduled, boolean forwarded, AtomicBoolean warned) {

    void warnOfHiddenTicks() {
      if (!warned.getAndSet(true)) {
        log.warn(
            "Calls of {}.{} run only on the coordinator and are skipped elsewhere, because its"
                + " scheduler's calls cannot be told from others. If every instance makes each"
                + " call, set"
                + " @RunOnCoordinator(calledOnEveryInstance = true)",
            method.getDeclaringClass().getSimpleName(),
            method.getName());
      }
    }
  }

  /**
   * The context of a call, captured on the calling thread.
   *
   * @param again a clone of the invocation, to repeat it from the same point in the advice chain
   */
  private record Caller(Thread thread, @Nullable JobCall why, ProxyMethodInvocation again) {}

  /**
   * Identifies a deferred call. {@code toString} omits the arguments because it is logged. The hash
   * is computed once, because an argument may change while the call waits.
   */
  private record Call(JobGuard bean, Method method, String name, List<Object> arguments, int hash) {
    Call(JobGuard bean, Method method, String name, List<Object> arguments) {
      this(bean, method, name, arguments, Objects.hash(bean, method, arguments));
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
      return name;
    }
  }

  private final String beanName;
  private final Class<?> type;
  private final Supplier<Optional<JobRunner>> runner;
  private final BooleanSupplier schedulerBegun;
  private final Map<Method, Guarded> methods = new ConcurrentHashMap<>();

  /**
   * Creates the guard of a bean of the given class.
   *
   * @param schedulerBegun whether Spring has begun to schedule tasks
   */
  JobGuard(
      String beanName,
      Class<?> type,
      Supplier<Optional<JobRunner>> runner,
      BooleanSupplier schedulerBegun) {
    this.schedulerBegun = schedulerBegun;
    this.beanName = beanName;
    this.type = type;
    this.runner = runner;
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    var invocation = (ProxyMethodInvocation) call;
    if (JobShapes.isReactive(invocation.getMethod())) {
      return ReactiveJobs.guard(invocation, this);
    }
    var granted = ask(invocation, late -> runLate(invocation, late));
    if (granted.isEmpty()) {
      return nothing(invocation.getMethod().getReturnType());
    }
    return run(invocation, granted.get());
  }

  private static @Nullable Object run(MethodInvocation invocation, JobRun run) throws Throwable {
    run.begin();
    Throwable failure = null;
    try (var _ = CodeRun.begin(Runners.ONE)) {
      return invocation.proceed();
    } catch (Throwable e) {
      failure = e;
      throw e;
    } finally {
      try (run) {
        run.end(failure);
      }
    }
  }

  /** Makes a deferred call. One that came through {@code @Async} goes to that executor again. */
  private void runLate(ProxyMethodInvocation invocation, JobRun late) {
    var carried = carriedBy(invocation);
    try {
      if (carried == null) {
        run(invocation, late);
      } else {
        new Granted(invocation.getMethod(), late).run(() -> submitAgain(carried.again));
      }
    } catch (Throwable e) {
      log.error("{} failed", invocation.getMethod(), e);
    }
  }

  private void submitAgain(MethodInvocation call) {
    try {
      beforeAsync().invoke(call);
    } catch (Throwable e) {
      ReflectionUtils.rethrowRuntimeException(e);
    }
  }

  /**
   * Returns an advice that captures the caller's context before {@code @Async} moves the call to
   * another thread.
   */
  MethodInterceptor beforeAsync() {
    return call -> {
      var invocation = (ProxyMethodInvocation) call;
      var caller = caller(invocation);
      if (caller.why instanceof Due due) {
        due.submitted();
      }
      invocation.setUserAttribute(Caller.class.getName(), caller);
      return call.proceed();
    };
  }

  private static @Nullable Caller carriedBy(ProxyMethodInvocation call) {
    return (Caller) call.getUserAttribute(Caller.class.getName());
  }

  private Caller caller(ProxyMethodInvocation call) {
    return new Caller(
        Thread.currentThread(),
        JobCall.take(call.getMethod()),
        (ProxyMethodInvocation) call.invocableClone());
  }

  /**
   * Returns a run if the call may proceed now. If it is deferred instead, either the job's task is
   * rerun later or {@code late} receives the run on a background thread.
   */
  Optional<JobRun> ask(ProxyMethodInvocation invocation, Consumer<JobRun> late) {
    var method = invocation.getMethod();
    var carried = carriedBy(invocation);
    var caller = carried != null ? carried : caller(invocation);
    // The carried context dates from the method call. A reactive method is called only once, then
    // subscribed to at each due time, so also look for a pending call on this thread.
    var why = caller.why != null ? caller.why : JobCall.take(method);
    var run =
        why instanceof Granted granted
            ? Optional.of(granted.run)
            : runner.get().flatMap(jobs -> ask(jobs, invocation, why, late));
    run.ifPresent(each ->
        each.detached = caller.thread != Thread.currentThread() || JobShapes.isReactive(method));
    return run;
  }

  private Optional<JobRun> ask(
      JobRunner jobs,
      ProxyMethodInvocation invocation,
      @Nullable JobCall why,
      Consumer<JobRun> late) {
    var method = invocation.getMethod();
    var guarded = guarded(method);
    // A Due is matched by method name only, so it can reach a guarded method of the same name that
    // has no @Scheduled. If the task is periodic, that counts as a direct call.
    if (why instanceof Due due && (guarded.scheduled || due.instant != null)) {
      // The task may belong to another method of the same name, which calls this one. A deferred
      // run then repeats only this call, not the whole task.
      boolean ownTask = ScheduledJobs.isTaskOf(due.task, guarded.method, invocation.getProxy());
      return jobs.askScheduled(
          guarded.name, due, ownTask ? run -> new Granted(method, run).run(due.task) : late);
    }
    var arguments = Arrays.asList(invocation.getArguments());
    int continuation = KotlinDetector.isSuspendingFunction(method) ? 1 : 0;
    var call =
        new Call(this, method, guarded.name, arguments.subList(0, arguments.size() - continuation));
    if (!guarded.forwarded || jobs.callsStandForTicks()) {
      return jobs.askCalled(guarded.name, call, late);
    }
    var times = jobs.times(guarded.name);
    if (times != null && schedulerBegun.getAsBoolean() && times.schedule.hidesTicks()) {
      // This may be a tick, and forwarding those would run the job once for each instance.
      guarded.warnOfHiddenTicks();
      return jobs.askCalled(guarded.name, call, late);
    }
    return jobs.askForwarded(guarded.name, late);
  }

  private Guarded guarded(Method invoked) {
    return methods.computeIfAbsent(
        invoked,
        key -> {
          var method = AopUtils.getMostSpecificMethod(key, type);
          return new Guarded(
              ScheduledJobs.name(beanName, method),
              method,
              JobShapes.isScheduled(method),
              !DirectCalls.reachCoordinator(method),
              new AtomicBoolean());
        });
  }

  /**
   * Returns the result of a skipped call: zero, false, a completed future, an empty optional or
   * null.
   */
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
