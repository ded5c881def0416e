package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.spi.JsonMapping;
import io.memberlist.spring.internal.spi.UnreadableJsonException;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** A {@link ClusterEventCodec} that reads and writes JSON, with either major version of Jackson. */
public final class JsonClusterEventCodec implements ClusterEventCodec {

  private final SingletonSupplier<JsonMapping> standard;
  private final SingletonSupplier<JsonMapping> own;
  private final SingletonSupplier<JsonMapping> exact;
  private final SingletonSupplier<List<JsonMapping>> others;

  /**
   * Creates a codec that creates each mapper when it first needs it.
   *
   * @param standard creates the mapper that is configured identically in all applications
   * @param beans provides the application's mapper
   */
  public JsonClusterEventCodec(Supplier<JsonMapping> standard, BeanFactory beans) {
    this.standard = SingletonSupplier.of(standard);
    own = SingletonSupplier.of(() -> standard().ofApplication(beans));
    exact = SingletonSupplier.of(() -> own().equals(standard()) ? own() : own().exact(standard()));
    others =
        SingletonSupplier.of(
            () -> Stream.concat(Stream.of(standard()), own().renamed().stream()).toList());
  }

  JsonMapping standard() {
    return standard.obtain();
  }

  JsonMapping own() {
    return own.obtain();
  }

  JsonMapping exact() {
    return exact.obtain();
  }

  @Override
  public String name() {
    return "json";
  }

  @Override
  public boolean supports(Class<?> type) {
    return true;
  }

  /** Writes the application's own JSON. */
  @Override
  public byte[] write(Object event) {
    return writeOwn(event, event.getClass(), Integer.MAX_VALUE);
  }

  byte[] writeOwn(Object value, Type type, int maxBytes) {
    try {
      return write(own(), value, type, maxBytes);
    } catch (TooLargeException e) {
      throw e;
    } catch (RuntimeException _) {
      // The application's mapper may lack a module, such as that for times in Jackson 2.
      return write(exact(), value, type, maxBytes);
    }
  }

  static byte[] write(JsonMapping mapper, Object value, Type type, int maxBytes) {
    return BoundedBytes.of(maxBytes, out -> mapper.write(value, type, out));
  }

  @Override
  public <T> T read(byte[] body, Class<T> type) {
    return type.cast(readOwn(body, type));
  }

  Object read(Payload payload, Type type) {
    if (payload.common()) {
      try {
        return read(standard(), payload.body(), type);
      } catch (RuntimeException _) {
        // The class of this application may need its mapper.
      }
    }
    return readOwn(payload.body(), type);
  }

  /**
   * Reads the JSON of some application's mapper. A mapper with other names would leave the fields
   * empty, so this takes the one that knows the most of them. If this application's mapper fails,
   * another must know them all.
   */
  private Object readOwn(byte[] body, Type type) {
    var best = tryToRead(own(), body, type);
    if (best != null && best.unknownNames == 0) {
      return best.value;
    }
    for (var mapper : others.obtain()) {
      var next = tryToRead(mapper, body, type);
      if (next != null && next.unknownNames == 0) {
        return next.value;
      }
      if (next != null && best != null && next.unknownNames < best.unknownNames) {
        best = next;
      }
    }
    return best != null ? best.value : read(own(), body, type);
  }

  /** A value, and how many names of its JSON are missing when its mapper writes it again. */
  private record Reading(Object value, int unknownNames) {}

  private @Nullable Reading tryToRead(JsonMapping mapper, byte[] body, Type type) {
    Object value;
    try {
      value = read(mapper, body, type);
    } catch (RuntimeException _) {
      return null;
    }
    try {
      var again = write(mapper, value, type, Integer.MAX_VALUE);
      if (Arrays.equals(again, body)) {
        return new Reading(value, 0);
      }
      var unknown = namesIn(body);
      unknown.removeAll(namesIn(again));
      return new Reading(value, unknown.size());
    } catch (RuntimeException | StackOverflowError _) {
      return new Reading(value, Integer.MAX_VALUE); // A getter may need a field that is empty.
    }
  }

  private Set<Object> namesIn(byte[] json) {
    var names = new HashSet<Object>();
    collectNames(standard().read(json, Object.class), names);
    return names;
  }

  private static void collectNames(@Nullable Object data, Set<Object> names) {
    if (data instanceof Map<?, ?> fields) {
      names.addAll(fields.keySet());
      fields.values().forEach(each -> collectNames(each, names));
    } else if (data instanceof List<?> elements) {
      elements.forEach(each -> collectNames(each, names));
    }
  }

  static Object read(JsonMapping mapper, byte[] body, Type type) {
    Object value;
    try {
      value = mapper.read(body, type);
    } catch (UnreadableJsonException e) {
      throw new UnreadableException(String.valueOf(e.getMessage()));
    }
    if (value == null) {
      throw new UnreadableException("null is not a value");
    }
    return value;
  }
}
