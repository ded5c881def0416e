package io.memberlist.spring.internal.spi;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Says how and where Jackson has failed. It has no cause, because that quotes the data. */
public final class JsonFailure extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception for a path of {@link #step}s, and the type that Jackson cannot handle.
   */
  public JsonFailure(Exception failure, @Nullable Type unfit, Stream<String> path) {
    super(
        failure.getClass().getSimpleName()
            + (unfit == null ? "" : " for " + unfit)
            + at(path.collect(Collectors.joining("->"))));
  }

  private static String at(String path) {
    return path.isEmpty() ? "" : " at " + path;
  }

  /**
   * Describes one step of a path. It shows a name only if that is a field of the class, because any
   * other name, such as a map's key, is data.
   *
   * @param from the enclosing object or its class
   */
  public static String step(@Nullable Object from, @Nullable String name) {
    if (from == null) {
      return "?";
    }
    var type = from instanceof Class<?> itself ? itself : from.getClass();
    boolean field =
        name != null
            && !Map.class.isAssignableFrom(type)
            && ReflectionUtils.findField(type, name) != null;
    return field ? type.getName() + "[\"" + name + "\"]" : type.getName();
  }
}
