package io.memberlist.spring.internal.beans;

import java.util.ConcurrentModificationException;
import java.util.function.Predicate;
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
    return exist(context, accepts -> accepts.test(event));
  }

  /** Like {@link #exist}, but a listener of all events, as Spring Security has, does not count. */
  public static boolean name(
      ApplicationEventPublisher publisher, Class<? extends ApplicationEvent> event) {
    return publisher instanceof AbstractApplicationContext context
        && exist(context, accepts -> accepts.test(event) && !accepts.test(ApplicationEvent.class));
  }

  /** Judges a listener by the events that it accepts. */
  private interface Wanted extends Predicate<Predicate<Class<? extends ApplicationEvent>>> {}

  private static boolean exist(AbstractApplicationContext context, Wanted wanted) {
    return isRegistered(context, wanted)
        || isDeclared(context, wanted)
        || (context.getParent() instanceof AbstractApplicationContext parent
            && exist(parent, wanted));
  }

  private static boolean isRegistered(AbstractApplicationContext context, Wanted wanted) {
    try {
      for (var listener : context.getApplicationListeners()) {
        // Skip Spring Boot's listeners, some of which accept every event but ignore ours.
        if (!listener.getClass().getName().startsWith("org.springframework.boot.")
            && wanted.test(new GenericApplicationListenerAdapter(listener)::supportsEventType)) {
          return true;
        }
      }
      return false;
    } catch (ConcurrentModificationException _) {
      return isRegistered(context, wanted); // Another thread is adding a listener.
    }
  }

  /**
   * Returns whether a listener bean that does not exist yet accepts the event. Spring creates a
   * lazy or prototype listener only at its first event.
   */
  private static boolean isDeclared(AbstractApplicationContext context, Wanted wanted) {
    var beans = context.getBeanFactory();
    for (var name : beans.getBeanNamesForType(ApplicationListener.class)) {
      if (!beans.containsSingleton(name)) {
        var type = ResolvableType.forClass(beans.getType(name, false));
        if (wanted.test(
            type.as(ApplicationListener.class).getGeneric().toClass()::isAssignableFrom)) {
          return true;
        }
      }
    }
    return false;
  }
}
