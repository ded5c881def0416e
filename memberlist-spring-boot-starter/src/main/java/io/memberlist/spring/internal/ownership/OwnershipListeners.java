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
 * Switches ownership on for an application that listens for its event. A listener for all events
 * does not count, because many libraries have one.
 */
public final class OwnershipListeners {

  private OwnershipListeners() {}

  /** Creates the lazy bean if a listener is waiting for it. */
  public static void createOwnershipIfAny(ApplicationContext context) {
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

  /** Only the definition of a lazy listener, or of a lambda, says what it listens for. */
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
