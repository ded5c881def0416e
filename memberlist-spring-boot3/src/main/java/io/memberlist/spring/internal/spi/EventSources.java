package io.memberlist.spring.internal.spi;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationEvent;

/**
 * Decides what travels as the source of an {@link ApplicationEvent}. A source is usually the bean
 * or user that caused the event, so a fixed text replaces it. It travels only if it is a plain
 * value or a collection of such, or if a constructor's parameter {@code source} declares its class,
 * because it is then the event's data.
 */
public final class EventSources {

  private static final String REPLACEMENT = "cluster";

  private final List<Class<?>> declared;

  public EventSources(Class<?> event) {
    declared =
        Stream.of(event.getDeclaredConstructors())
            .flatMap(constructor -> Stream.of(constructor.getParameters()))
            .filter(each -> nameOf(each).equals("source") && each.getType() != Object.class)
            .<Class<?>>map(Parameter::getType)
            .toList();
  }

  private static String nameOf(Parameter parameter) {
    var property = parameter.getAnnotation(JsonProperty.class);
    return property == null || property.value().isEmpty() ? parameter.getName() : property.value();
  }

  /** Returns whether the getter or field of that name is the source of an event. */
  public static boolean isSource(Class<?> owner, String member) {
    return ApplicationEvent.class.isAssignableFrom(owner)
        && (member.equals("getSource") || member.equals("source"));
  }

  /** Returns the source, or the text that replaces it. */
  public Object sent(Object source) {
    boolean data =
        isPlain(source)
            || (source instanceof Collection<?> all && all.stream().allMatch(EventSources::isPlain))
            || declared.stream().anyMatch(type -> type.isInstance(source));
    return data ? source : REPLACEMENT;
  }

  private static boolean isPlain(@Nullable Object value) {
    return value == null
        || (BeanUtils.isSimpleValueType(value.getClass()) && !(value instanceof Class));
  }
}
