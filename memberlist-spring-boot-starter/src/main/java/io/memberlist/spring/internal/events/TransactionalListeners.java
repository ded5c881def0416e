package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventTypes;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.event.TransactionalApplicationListener;

/**
 * Warns of transactional listeners for cluster events. Spring skips them, because those events
 * arrive outside a transaction.
 */
public final class TransactionalListeners {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private TransactionalListeners() {}

  /**
   * Warns if a transactional listener would miss cluster events. Inspects the beans only if the
   * context has any transactional listener.
   */
  public static void check(AbstractApplicationContext context, Supplier<ClusterEventTypes> types) {
    if (!CallerTransaction.PRESENT
        || context.getApplicationListeners().stream()
            .noneMatch(listener -> listener instanceof TransactionalApplicationListener)) {
      return;
    }
    var methods =
        new HeardTypes(context)
            .transactional().entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(it -> isClusterEvent(it, types)))
                .map(Map.Entry::getKey)
                .toList();
    if (!methods.isEmpty()) {
      log.warn(
          "These transactional listeners will not run for cluster events, which are delivered"
              + " outside a transaction: {}. Use @EventListener, since a cluster event is sent only"
              + " after the commit anyway, or @TransactionalEventListener(fallbackExecution = true)",
          String.join(", ", methods));
    }
  }

  private static boolean isClusterEvent(ResolvableType event, Supplier<ClusterEventTypes> types) {
    var type = event.toClass();
    if (type == PayloadApplicationEvent.class) {
      return isClusterEvent(event.getGeneric(), types);
    }
    return type.isAnnotationPresent(ClusterEvent.class)
        || type == ReceivedClusterEvent.class
        || type == ClusterEventsMissedEvent.class
        || (Modifier.isAbstract(type.getModifiers())
            && !HeardTypes.isOfSpring(type)
            && hasClusterEvents(type, types));
  }

  /**
   * Returns whether any cluster event is a subtype of {@code parent}. This may trigger the package
   * scan that would otherwise run at the first event.
   */
  private static boolean hasClusterEvents(Class<?> parent, Supplier<ClusterEventTypes> types) {
    try {
      return types.get().known().anyMatch(parent::isAssignableFrom);
    } catch (RuntimeException | LinkageError e) {
      log.warn("Could not list the types of cluster events: {}", e.toString());
      return false;
    }
  }
}
