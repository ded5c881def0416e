package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.event.TransactionalApplicationListener;

/**
 * Finds transactional listeners for cluster events. Spring skips them, because those events arrive
 * outside a transaction.
 */
final class TransactionalListeners {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private TransactionalListeners() {}

  /**
   * Throws if a transactional listener declares a cluster event. One of a supertype only gets a
   * warning, because it may be meant for local events, as that of an outbox is.
   */
  static void check(
      AbstractApplicationContext context, HeardTypes heard, Supplier<ClusterEventTypes> types) {
    if (context.getApplicationListeners().stream()
        .noneMatch(listener -> listener instanceof TransactionalApplicationListener)) {
      return;
    }
    var listeners = heard.transactional();
    var neverRun = methods(listeners, TransactionalListeners::isClusterEvent);
    if (!neverRun.isEmpty()) {
      throw new IllegalStateException(textOf(neverRun));
    }
    var skipped = methods(listeners, event -> isSupertype(event, types));
    if (!skipped.isEmpty()) {
      log.warn(textOf(skipped));
    }
  }

  private static List<String> methods(
      Map<String, List<ResolvableType>> listeners, Predicate<Class<?>> event) {
    return listeners.entrySet().stream()
        .filter(each -> each.getValue().stream().map(it -> payloadOf(it)).anyMatch(event))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static Class<?> payloadOf(ResolvableType event) {
    var type = event.toClass();
    return type == PayloadApplicationEvent.class ? payloadOf(event.getGeneric()) : type;
  }

  private static String textOf(List<String> methods) {
    return "These transactional listeners will not run for cluster events, which are delivered"
        + " outside a transaction: "
        + String.join(", ", methods)
        + ". Use @EventListener, since a cluster event is sent only after the commit anyway, or"
        + " @TransactionalEventListener(fallbackExecution = true)";
  }

  private static boolean isClusterEvent(Class<?> type) {
    return type.isAnnotationPresent(ClusterEvent.class)
        || type == ReceivedClusterEvent.class
        || type == ClusterEventsMissedEvent.class;
  }

  private static boolean isSupertype(Class<?> type, Supplier<ClusterEventTypes> types) {
    return Modifier.isAbstract(type.getModifiers())
        && !HeardTypes.isOfSpring(type)
        && hasClusterEvents(type, types);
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
