package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import java.lang.reflect.Method;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Decides from a guarded method's declaration what becomes of the calls that no scheduler makes. If
 * every instance gets them, all but the coordinator skip them. Those of a job that repeats go to
 * its holder. Any other method is refused, because its skipped calls would be lost.
 */
final class DirectCalls {

  private DirectCalls() {}

  /** Returns whether the coordinator gets each call that this instance gets. */
  static boolean reachCoordinator(Method method) {
    return isCalledOnEveryInstance(method)
        || listensOnlyTo(
            method, event -> event == CoordinatorGrantedEvent.class || isNoDeparture(event));
  }

  static boolean isCalledOnEveryInstance(Method method) {
    var guard = AnnotatedElementUtils.findMergedAnnotation(method, RunOnCoordinator.class);
    return guard != null && guard.calledOnEveryInstance();
  }

  /** Returns whether the method is called only because this instance has become the coordinator. */
  static boolean followRole(Method method) {
    return listensOnlyTo(method, event -> event == CoordinatorGrantedEvent.class);
  }

  private static boolean listensOnlyTo(Method method, Predicate<Class<?>> event) {
    var events = JobShapes.eventTypes(method);
    return !events.isEmpty() && events.stream().allMatch(event);
  }

  /** A coordinator that departs does not hear of it. */
  private static boolean isNoDeparture(Class<?> event) {
    return NodeEvent.class.isAssignableFrom(event)
        && !event.isAssignableFrom(NodeLeftEvent.class)
        && !NodeLeftEvent.class.isAssignableFrom(event);
  }

  /**
   * Refuses a method whose calls could be lost.
   *
   * @throws IllegalStateException with the reason and the remedy
   */
  static void check(Method method, UnaryOperator<String> resolver) {
    if (reachCoordinator(method)
        || (JobShapes.isScheduled(method) && !new Schedule(method, resolver).isOneTime())) {
      return;
    }
    throw new IllegalStateException(
        ("%s.%s() has @RunOnCoordinator but no schedule that repeats, so a call that only another"
                + " instance than the coordinator gets would be lost. Remove the annotation, or, if"
                + " every instance makes each call, as with Quartz, set"
                + " @RunOnCoordinator(calledOnEveryInstance = true).")
            .formatted(method.getDeclaringClass().getName(), method.getName()));
  }
}
