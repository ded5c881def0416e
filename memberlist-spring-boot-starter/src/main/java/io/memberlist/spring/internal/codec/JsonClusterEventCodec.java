package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.spi.JsonMapping;
import io.memberlist.spring.internal.spi.UnreadableJsonException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** A {@link ClusterEventCodec} that reads and writes JSON, with either major version of Jackson. */
public final class JsonClusterEventCodec implements ClusterEventCodec {

  private final SingletonSupplier<JsonMapping> standard;
  private final SingletonSupplier<JsonMapping> own;
  private final SingletonSupplier<JsonMapping> exact;
  private final SingletonSupplier<List<JsonMapping>> renamed;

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
    renamed = SingletonSupplier.of(() -> own().renamed());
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
    } catch (RuntimeException e) {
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
        return read(standard(), payload.body(), type, false);
      } catch (RuntimeException e) {
        // The class of this application may need its mapper.
      }
    }
    return readOwn(payload.body(), type);
  }

  /**
   * Reads the JSON of some application's mapper. A mapper with other names would leave the fields
   * empty, so this looks for one that knows them all.
   */
  private Object readOwn(byte[] body, Type type) {
    var value = readAllFields(List.of(own(), standard()), body, type);
    value = value != null ? value : readAllFields(renamed.obtain(), body, type);
    return value != null ? value : read(own(), body, type, false);
  }

  private static @Nullable Object readAllFields(List<JsonMapping> mappers, byte[] body, Type type) {
    for (var each : mappers) {
      try {
        return read(each, body, type, true);
      } catch (RuntimeException e) {
        // Try the next mapper.
      }
    }
    return null;
  }

  static Object read(JsonMapping mapper, byte[] body, Type type, boolean allFields) {
    Object value;
    try {
      value = mapper.read(body, type, allFields);
    } catch (UnreadableJsonException e) {
      throw new UnreadableException(String.valueOf(e.getMessage()));
    }
    if (value == null) {
      throw new UnreadableException("null is not a value");
    }
    return value;
  }
}
