package io.memberlist.spring.internal.jobs;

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

/** Lets the guarded methods of one bean run only when the coordinator gives them a turn. */
public final class JobGuard implements MethodInterceptor {

  static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  /** A guarded method, by the name that the instances know it by. */
  private record Guarded(
      String name,
      Method method,
      boolean scheduled,
      @Nullable Occasion declared,
      AtomicBoolean warned) {

    /** Returns the occasion of a call that the scheduler has not made, given that of its thread. */
    @Nullable Occasion occasion(@Nullable Occasion ofThread, boolean switchedOff) {
      if (declared != null) {
        return declared;
      }
      if (scheduled && JobShapes.eventTypes(method).isEmpty()) {
        var byHand = switchedOff ? Occasion.SWITCHED_OFF : Occasion.BY_HAND;
        return ofThread == Occasion.START ? ofThread : byHand;
      }
      return ofThread;
    }

    void warnOnce(@Nullable Occasion occasion) {
      if (occasion != null && !warned.getAndSet(true)) {
        occasion.warn(method.getDeclaringClass().getSimpleName() + "." + method.getName(), name);
      }
    }
  }

  /**
   * What the calling thread knows about a call.
   *
   * @param again repeats the call from where that thread was
   */
  private record Caller(
      Thread thread,
      @Nullable JobCall why,
      @Nullable Occasion occasion,
      ProxyMethodInvocation again) {}

  /**
   * Identifies a deferred call. Its text is logged, and so leaves out the arguments. Its hash is
   * fixed at the call, because an argument may change while the call waits.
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
  private final Occasions occasions;
  private final Map<Method, Guarded> methods = new ConcurrentHashMap<>();

  /** Creates the guard of a bean of the given class. */
  public JobGuard(
      String beanName, Class<?> type, Supplier<Optional<JobRunner>> runner, Occasions occasions) {
    this.occasions = occasions;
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
    try {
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

  /** Returns the advice that goes before {@code @Async}, which moves the call to another thread. */
  public MethodInterceptor beforeAsync() {
    return call -> {
      var invocation = (ProxyMethodInvocation) call;
      invocation.setUserAttribute(Caller.class.getName(), caller(invocation));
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
        occasions.current(),
        (ProxyMethodInvocation) call.invocableClone());
  }

  /**
   * Returns a run that may begin now. Otherwise a job's task may run again later, or {@code late}
   * gets the run of any other call on a scheduler's thread.
   */
  Optional<JobRun> ask(ProxyMethodInvocation invocation, Consumer<JobRun> late) {
    var method = invocation.getMethod();
    var carried = carriedBy(invocation);
    var caller = carried != null ? carried : caller(invocation);
    // A reactive method is called once, and the scheduler only subscribes at each due time.
    var why = caller.why != null ? caller.why : JobCall.take(method);
    var run =
        why instanceof Granted granted
            ? Optional.of(granted.run)
            : runner.get().flatMap(jobs -> ask(jobs, invocation, why, caller.occasion, late));
    run.ifPresent(
        each ->
            each.detached =
                caller.thread != Thread.currentThread() || JobShapes.isReactive(method));
    return run;
  }

  private Optional<JobRun> ask(
      JobRunner jobs,
      ProxyMethodInvocation invocation,
      @Nullable JobCall why,
      @Nullable Occasion ofThread,
      Consumer<JobRun> late) {
    var method = invocation.getMethod();
    var guarded = guarded(method);
    // A periodic method that calls a guarded one of the same name does not make that one periodic.
    if (why instanceof Due due && (guarded.scheduled || due.instant != null)) {
      // The task of such an outer method must not run again.
      boolean ownTask = ScheduledJobs.isTaskOf(due.task, guarded.method, invocation.getProxy());
      return jobs.askScheduled(
          guarded.name,
          due,
          ownTask ? run -> new Granted(method, run).run(due.task) : late,
          // Of scheduled calls, only that of a job with nothing but an initial delay is dropped.
          () -> guarded.warnOnce(Occasion.START));
    }
    var arguments = Arrays.asList(invocation.getArguments());
    int continuation = KotlinDetector.isSuspendingFunction(method) ? 1 : 0;
    var call =
        new Call(this, method, guarded.name, arguments.subList(0, arguments.size() - continuation));
    var occasion = guarded.occasion(ofThread, jobs.manualRuns().isSwitchedOff(guarded.name));
    return jobs.askCalled(guarded.name, call, late, () -> guarded.warnOnce(occasion));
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
              Occasions.declaredBy(method),
              new AtomicBoolean());
        });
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
