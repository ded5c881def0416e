package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEventPublisher;
import org.springframework.context.ApplicationContext;

/**
 * Refuses listeners of cluster events in a context that inherits its publisher. The events arrive
 * in the parent, and Spring passes none on to a child.
 */
final class ChildListeners {

  private ChildListeners() {}

  /** Accepts a class that listens in the parent too, as when both contexts scan one package. */
  static void refuseIn(ApplicationContext context) {
    var parent = context.getParent();
    if (parent == null
        || context.getBeanNamesForType(ClusterEventPublisher.class, true, false).length > 0) {
      return;
    }
    var inParent = new HeardTypes(parent).listeners();
    var neverCalled =
        new HeardTypes(context)
            .listeners().stream().filter(it -> !inParent.contains(it)).map(Class::getName).toList();
    if (!neverCalled.isEmpty()) {
      throw new IllegalStateException(
          "These listeners would get no cluster events, because they are in a child context and the"
              + " events arrive in its parent: "
              + String.join(", ", neverCalled)
              + ". Move them to the parent. If they need only the child's local events, set"
              + " memberlist.cluster-events.enabled=false in a file that only the child loads");
    }
  }
}
