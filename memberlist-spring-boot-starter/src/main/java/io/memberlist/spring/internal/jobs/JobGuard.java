package io.memberlist.spring.internal.jobs;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.spring.internal.jobs.CronScheduler.Due;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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

  /** A guarded method, by the name that the instances know it by. */
  private record Guarded(String name, boolean scheduled) {}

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
  private final Map<Method, Guarded> methods = new ConcurrentHashMap<>();

  /** Creates the guard of a bean of the given class. */
  public JobGuard(String beanName, Class<?> type, Supplier<Optional<JobRunner>> runner) {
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
    var turn = ask(invocation, late -> runLate(invocation, late));
    if (turn.isEmpty()) {
      return nothing(invocation.getMethod().getReturnType());
    }
    return run(invocation, turn.get());
  }

  private @Nullable Object run(MethodInvocation invocation, Turn turn) throws Throwable {
    long start = System.nanoTime();
    Throwable failure = null;
    try {
      return invocation.proceed();
    } catch (Throwable e) {
      failure = e;
      throw e;
    } finally {
      try (turn) {
        ended(invocation.getMethod(), start, failure);
      }
    }
  }

  private void runLate(MethodInvocation invocation, Turn turn) {
    try {
      run(invocation, turn);
    } catch (Throwable e) {
      log.error("{} failed", invocation.getMethod(), e);
    }
  }

  /** Records a run that began at the given {@link System#nanoTime}. */
  void ended(Method method, long start, @Nullable Throwable failure) {
    var name = guarded(method).name;
    runner.get().ifPresent(jobs -> jobs.ended(name, name, start, failure));
  }

  /** Returns a turn to run now. Otherwise, {@code late} may get one on a scheduler's thread. */
  Optional<Turn> ask(ProxyMethodInvocation invocation, Consumer<Turn> late) {
    var method = invocation.getMethod();
    var guarded = guarded(method);
    var due =
        invocation.getUserAttribute(Due.class.getName()) instanceof Due carried
            ? carried
            : CronScheduler.take(method);
    // A periodic method that calls a guarded one of the same name does not make that one periodic.
    var own = due != null && (guarded.scheduled || due.instant() != null) ? due : null;
    var arguments = Arrays.asList(invocation.getArguments());
    int continuation = KotlinDetector.isSuspendingFunction(method) ? 1 : 0;
    var call =
        new Call(this, method, guarded.name, arguments.subList(0, arguments.size() - continuation));
    return runner.get().flatMap(jobs -> jobs.ask(guarded.name, own, call, late));
  }

  private Guarded guarded(Method invoked) {
    return methods.computeIfAbsent(
        invoked,
        key -> {
          var method = AopUtils.getMostSpecificMethod(key, type);
          return new Guarded(ScheduledJobs.name(beanName, method), JobShapes.isScheduled(method));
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
