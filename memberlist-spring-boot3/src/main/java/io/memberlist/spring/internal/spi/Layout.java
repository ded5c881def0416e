package io.memberlist.spring.internal.spi;

import java.lang.reflect.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a mapper writes one class.
 *
 * @param properties what it shows, or null unless Jackson itself writes the class as a bean
 */
public record Layout(
    Class<?> serializer, Class<?> keySerializer, @Nullable List<Property> properties) {

  /** The application's own code that has a say in a property, and so may hide or mask it. */
  public enum Mask {
    NONE,
    /** A filter, view or writer, which may leave the property out or mask its text. */
    FILTER,
    /** A serializer or converter, which may show anything in place of the value. */
    SERIALIZER
  }

  /** Gets the value of a property. */
  public interface Getter {
    @Nullable Object get(Object bean) throws Exception;
  }

  /**
   * A property that is shown.
   *
   * @param name its name in JSON, or null if its entries stand beside the other properties
   * @param formatted whether it has a {@code @JsonFormat}
   * @param writer Jackson's own description of it
   */
  public record Property(
      @Nullable String name,
      Member member,
      Mask mask,
      boolean formatted,
      Getter getter,
      Object writer) {}

  /** Returns whether a serializer of the application, or of a module, writes the class. */
  public boolean isCustom() {
    return !isOfJackson(serializer);
  }

  /** Returns whether the same holds for the class as the key of a map. */
  public boolean isCustomKey() {
    return !isOfJackson(keySerializer);
  }

  /** Returns whether the class belongs to the core of either version of Jackson. */
  public static boolean isOfJackson(Class<?> type) {
    return type.getName().startsWith("tools.jackson.databind.")
        || type.getName().startsWith("com.fasterxml.jackson.databind.");
  }
}
