package io.memberlist.spring.internal;

import java.util.ConcurrentModificationException;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/** Finds out whether an event has a listener, so that a feature without one can stay idle. */
public final class Listeners {

  private Listeners() {}

  /** Returns whether the context or one of its parents listens for the event; true if in doubt. */
  public static boolean exist(
      ApplicationEventPublisher publisher, Class<? extends ApplicationEvent> event) {
    if (!(publisher instanceof AbstractApplicationContext context)) {
      return true;
    }
    var parent = context.getParent();
    return isRegistered(context, event)
        || isDeclared(context, event)
        || parent != null && exist(parent, event);
  }

  private static boolean isRegistered(
      AbstractApplicationContext context, Class<? extends ApplicationEvent> event) {
    try {
      for (var listener : context.getApplicationListeners()) {
        // Skip Spring Boot's listeners, some of which accept every event but ignore ours.
        if (!listener.getClass().getName().startsWith("org.springframework.boot.")
            && new GenericApplicationListenerAdapter(listener).supportsEventType(event)) {
          return true;
        }
      }
      return false;
    } catch (ConcurrentModificationException _) {
      return true; // another thread is adding a listener, and Spring offers no lock for that set
    }
  }

  /**
   * Returns whether a listener bean that does not exist yet accepts the event. Spring creates a
   * lazy or prototype listener only at its first event.
   */
  private static boolean isDeclared(AbstractApplicationContext context, Class<?> event) {
    var beans = context.getBeanFactory();
    for (var name : beans.getBeanNamesForType(ApplicationListener.class)) {
      if (!beans.containsSingleton(name)) {
        var type = ResolvableType.forClass(beans.getType(name, false));
        if (type.as(ApplicationListener.class).getGeneric().toClass().isAssignableFrom(event)) {
          return true;
        }
      }
    }
    return false;
  }
}
