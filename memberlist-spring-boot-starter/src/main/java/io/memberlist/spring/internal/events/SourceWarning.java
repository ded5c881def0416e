package io.memberlist.spring.internal.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

/**
 * Warns once per event type if an {@code ApplicationEvent} has a bean as its source. The source is
 * still sent, because some events carry their data in it.
 */
public final class SourceWarning {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final ApplicationEventPublisher publisher;
  private final Set<List<Class<?>>> checked = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

  public SourceWarning(ApplicationEventPublisher publisher) {
    this.publisher = publisher;
  }

  /** Warns if the event's source is a bean, unless its serialized bytes omit the source. */
  public void check(Object event, byte[] bytes) {
    if (event instanceof ApplicationEvent classic
        && classic.getSource() != null // The source is null after Java deserialization.
        && checked.add(List.of(event.getClass(), classic.getSource().getClass()))
        && new String(bytes, ISO_8859_1).toLowerCase(Locale.ROOT).contains("\"source\"")
        && isBean(ClassUtils.getUserClass(classic.getSource()))
        && warned.add(event.getClass())) {
      log.warn(
          "The cluster event {} has the bean {} as its source, so all that the bean's getters"
              + " return goes to the other instances. Make the event a record, or give it a source"
              + " that may be sent, such as a string",
          event.getClass().getName(),
          ClassUtils.getUserClass(classic.getSource()).getName());
    }
  }

  /**
   * Returns whether the class is that of a bean. Comparing objects would not work, because a bean
   * passes {@code this} as the source, while the context may hold a proxy.
   */
  private boolean isBean(Class<?> type) {
    return AnnotatedElementUtils.hasAnnotation(type, Component.class)
        || (!type.getName().startsWith("java.")
            && publisher instanceof ConfigurableApplicationContext context
            && context.isActive()
            && context.getBeanNamesForType(type, true, false).length > 0);
  }
}
