package io.memberlist.spring.internal.spi;

import java.io.OutputStream;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/**
 * A mapper of Jackson 2 or 3. Each keeps offsets, zones and decimals, and leaves out the source of
 * an event as {@link EventSources} says.
 */
public interface JsonMapping {

  /**
   * How a mapper writes one class, apart from the names. Two mappers with equal layouts show the
   * same data.
   *
   * @param members the fields and getters that it writes
   * @param traits the serializers, mix-ins and whatever else may hide or change their values
   */
  record Layout(Set<Member> members, Set<Object> traits) {}

  /** Returns a copy of the application's mapper, or this mapping unless it has exactly one. */
  JsonMapping ofApplication(BeanFactory beans);

  /**
   * Returns a copy of this mapping that hides what this one hides, but rounds and omits nothing
   * else. It leaves all {@link FormattedValues} to the standard mapping.
   */
  JsonMapping exact(JsonMapping standard);

  /** Returns copies of this mapping with the usual naming strategies. */
  List<JsonMapping> renamed();

  /**
   * Writes the value as JSON.
   *
   * @param type the value's class, or its type if that has arguments
   * @throws RuntimeException if the mapper cannot write it
   */
  void write(Object value, Type type, OutputStream out);

  /**
   * Returns how many nodes of the value this mapper writes as {@link NodeJson}.
   *
   * @throws RuntimeException if the mapper cannot write the value
   */
  int countNodes(Object value);

  /**
   * Returns how this mapper writes the class.
   *
   * @throws RuntimeException if it cannot write it
   */
  Layout layout(Class<?> type);

  /**
   * Reads a value, which is null if the JSON is {@code null}.
   *
   * @throws UnreadableJsonException if it is no such value
   */
  @Nullable Object read(byte[] json, Type type);
}
