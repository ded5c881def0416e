package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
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

  private static boolean isCalledOnEveryInstance(Method method) {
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

  private static boolean isNoDeparture(Class<?> event) {
    return NodeEvent.class.isAssignableFrom(event) && !mayBeDeparture(event);
  }

  /** A coordinator that departs does not hear of it. */
  private static boolean mayBeDeparture(Class<?> event) {
    return NodeLeftEvent.class.isAssignableFrom(event)
        || (MemberlistEvent.class.isAssignableFrom(event)
            && event.isAssignableFrom(NodeLeftEvent.class));
  }

  /**
   * Refuses a method whose calls could be lost.
   *
   * @throws IllegalStateException with the reason and the remedy
   */
  static void check(Method method, UnaryOperator<String> resolver) {
    if (JobShapes.isScheduled(method) && !new Schedule(method, resolver).isOneTime()) {
      return; // Its next run makes up for a lost call.
    }
    var events = JobShapes.eventTypes(method);
    if (events.stream().anyMatch(RunOnCoordinatorPostProcessor::isClusterEvent)) {
      throw refusal(
          method,
          "and listens to a cluster event, so events would be handled nowhere or twice whenever the"
              + " coordinator changes, as in every rollout. To handle each once, publish an"
              + " ordinary Spring event for it, and remove the annotation.");
    }
    if (events.stream().anyMatch(DirectCalls::mayBeDeparture)) {
      throw refusal(
          method,
          "and listens to departures, so it would run nowhere when the member that fails is the"
              + " coordinator. Instead, compare your records with Memberlist.members() in a"
              + " @Scheduled method with @RunOnCoordinator.");
    }
    if (!reachCoordinator(method)) {
      throw refusal(
          method,
          "but no schedule that repeats, so a call that only another instance than the coordinator"
              + " gets would be lost. Remove the annotation, or, if every instance makes each call,"
              + " as with Quartz, set @RunOnCoordinator(calledOnEveryInstance = true).");
    }
  }

  private static IllegalStateException refusal(Method method, String why) {
    return new IllegalStateException(
        "%s.%s() has @RunOnCoordinator %s"
            .formatted(method.getDeclaringClass().getName(), method.getName(), why));
  }
}
