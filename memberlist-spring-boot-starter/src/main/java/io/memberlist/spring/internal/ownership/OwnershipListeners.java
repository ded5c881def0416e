package io.memberlist.spring.internal.ownership;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Enables ownership if the application listens for {@link OwnershipChangedEvent}. Listeners for all
 * events do not count, because many libraries have one.
 */
final class OwnershipListeners {

  private OwnershipListeners() {}

  /** Creates the lazy {@link Ownership} bean if any listener awaits its events. */
  static void createOwnershipIfAny(ApplicationContext context) {
    for (var each = context; each != null; each = each.getParent()) {
      if (each instanceof AbstractApplicationContext known
          && (isRegistered(known) || isDeclared(known.getBeanFactory()))) {
        context.getBeanProvider(Ownership.class).getIfUnique();
        return;
      }
    }
  }

  private static boolean isRegistered(AbstractApplicationContext context) {
    for (var listener : List.copyOf(context.getApplicationListeners())) {
      var adapter = new GenericApplicationListenerAdapter(listener);
      if (adapter.supportsEventType(OwnershipChangedEvent.class)
          && !adapter.supportsEventType(ApplicationEvent.class)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a bean definition declares a listener for {@link OwnershipChangedEvent}. Lazy
   * beans and lambdas reveal their event type only there.
   */
  private static boolean isDeclared(ConfigurableListableBeanFactory beans) {
    for (var name : beans.getBeanNamesForType(ApplicationListener.class, true, false)) {
      if (beans.containsBeanDefinition(name)) {
        var declared = beans.getMergedBeanDefinition(name).getResolvableType();
        if (declared.as(ApplicationListener.class).resolveGeneric()
            == OwnershipChangedEvent.class) {
          return true;
        }
      }
    }
    return false;
  }
}
