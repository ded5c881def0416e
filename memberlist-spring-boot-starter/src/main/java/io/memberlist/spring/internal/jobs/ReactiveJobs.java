package io.memberlist.spring.internal.jobs;

import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;

/**
 * Guards reactive methods and Kotlin's suspending functions. Spring calls a scheduled reactive
 * method once and subscribes at every due time, so each subscription must ask for permission to
 * run.
 */
final class ReactiveJobs {

  private static final String FLOW = "kotlinx.coroutines.flow.Flow";

  /**
   * The key of the current observation in Reactor's context. The value is copied, because the
   * Micrometer class that declares it needs the optional context-propagation library.
   */
  private static final String OBSERVATION = "micrometer.observation";

  private ReactiveJobs() {}

  static Object guard(ProxyMethodInvocation invocation, JobGuard guard) {
    var method = invocation.getMethod();
    var guarded =
        Flux.defer(() ->
            guard
                .ask(invocation, late -> runLate(invocation, late))
                .map(granted -> run(invocation, granted))
                .orElseGet(Flux::empty));
    if (KotlinDetector.isSuspendingFunction(method)) {
      // Spring's proxy turns this publisher into the result of the suspending function.
      var result = new MethodParameter(method, -1).getParameterType();
      return result.getName().equals(FLOW) ? guarded : guarded.singleOrEmpty();
    }
    var adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
    Objects.requireNonNull(adapter);
    return adapter.fromPublisher(adapter.isMultiValue() ? guarded : guarded.singleOrEmpty());
  }

  /** Calls a scheduled method and subscribes to its result, as Spring's scheduler does. */
  static void subscribe(Method method, Object bean, ObservationRegistry registry) {
    var result =
        KotlinDetector.isSuspendingFunction(method)
            ? CoroutinesUtils.invokeSuspendingFunction(
                method, bean, (Object[]) method.getParameters())
            : ReflectionUtils.invokeMethod(method, bean);
    var context = new ScheduledTaskObservationContext(bean, method);
    var observation =
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION.start(
            null, new DefaultScheduledTaskObservationConvention(), () -> context, registry);
    toFlux(result)
        .doOnComplete(() -> context.setComplete(true))
        .doOnError(observation::error)
        .doFinally(signal -> observation.stop())
        .contextWrite(outer -> outer.put(OBSERVATION, observation))
        .subscribe(value -> {}, e -> JobGuard.log.error("{} failed", method, e));
  }

  private static void runLate(ProxyMethodInvocation invocation, JobRun late) {
    run(invocation, late)
        .subscribe(value -> {}, e -> JobGuard.log.error("{} failed", invocation.getMethod(), e));
  }

  private static Flux<Object> run(ProxyMethodInvocation invocation, JobRun granted) {
    return Flux.using(
        granted::begin,
        run -> proceed(invocation).doOnComplete(() -> run.end(null)).doOnError(run::end),
        JobRun::close);
  }

  private static Flux<Object> proceed(ProxyMethodInvocation invocation) {
    try {
      return toFlux(invocation.invocableClone().proceed());
    } catch (Throwable e) {
      return Flux.error(e);
    }
  }

  private static Flux<Object> toFlux(@Nullable Object result) {
    var adapter =
        result == null
            ? null
            : ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
    return adapter == null ? Flux.empty() : Flux.from(adapter.toPublisher(result));
  }
}
