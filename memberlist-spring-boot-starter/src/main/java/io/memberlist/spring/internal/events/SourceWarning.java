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
 * Warns once for each type of event that sends a bean as its source. The source is sent all the
 * same, because some events carry their data in it.
 */
public final class SourceWarning {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final ApplicationEventPublisher publisher;
  private final Set<List<Class<?>>> checked = ConcurrentHashMap.newKeySet();
  private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

  public SourceWarning(ApplicationEventPublisher publisher) {
    this.publisher = publisher;
  }

  /** Checks an event, whose bytes show whether Jackson has been told to leave the source out. */
  public void check(Object event, byte[] bytes) {
    if (event instanceof ApplicationEvent classic
        && classic.getSource() != null // Java's serialization drops it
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

  /** Goes by the class, because a bean passes {@code this}, while the context has its proxy. */
  private boolean isBean(Class<?> type) {
    return AnnotatedElementUtils.hasAnnotation(type, Component.class)
        || (!type.getName().startsWith("java.")
            && publisher instanceof ConfigurableApplicationContext context
            && context.isActive()
            && context.getBeanNamesForType(type, true, false).length > 0);
  }
}
