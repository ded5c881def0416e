package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import io.memberlist.spring.internal.spi.JsonMapping;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * A {@link ClusterEventCodec} that reads and writes JSON, with either major version of Jackson.
 *
 * @hidden
 */
@Internal
public sealed class JsonClusterEventCodec implements ClusterEventCodec
    permits JacksonClusterEventCodec {

  private static final byte[] THE_SAME = {};

  private final Supplier<JsonMapping> mapper;
  private final @Nullable Supplier<JsonMapping> standard;

  JsonClusterEventCodec(JsonMapping mapper) {
    this.mapper = () -> mapper;
    this.standard = null;
  }

  /**
   * Creates a codec that asks for each mapper once, on the first event.
   *
   * @param application returns the application's mapper, or the supplied standard mapper if it has
   *     none
   * @param standard creates a mapper that is configured identically in all applications
   */
  public JsonClusterEventCodec(
      Function<Supplier<JsonMapping>, JsonMapping> application, Supplier<JsonMapping> standard) {
    Supplier<JsonMapping> once = SingletonSupplier.of(standard);
    this.mapper = SingletonSupplier.of(() -> application.apply(once));
    this.standard = once;
  }

  @Override
  public String name() {
    return "json";
  }

  @Override
  public boolean supports(Class<?> type) {
    return true;
  }

  @Override
  public byte[] write(Object event) {
    try {
      return mapper.get().write(event);
    } catch (RuntimeException e) {
      if (standard == null) {
        throw e;
      }
      return standard.get().write(event);
    }
  }

  /**
   * Returns the event in the common form, which is the standard mapper's JSON that every
   * application can read.
   *
   * @param body the event as written by {@link #write}
   * @return an empty array if {@code body} already is the common form; null if that form cannot be
   *     written or would lose data, or if the application serializes a {@code Node} in the event in
   *     its own way
   */
  public byte @Nullable [] common(Object event, byte[] body) {
    if (standard == null) {
      return null;
    }
    try {
      var common = standard.get().write(event);
      var back = read(standard.get(), common, event.getClass(), false);
      // Compare the bytes first, because an entity's equals may load a lazy field or follow a
      // cycle.
      boolean whole = Arrays.equals(write(back), body) || event.equals(back);
      if (!whole || Arrays.equals(common, body)) {
        return whole ? THE_SAME : null;
      }
      // The application's mapper counts fewer nodes if it has its own serializer for Node. Then
      // send only that mapper's JSON.
      int nodes = standard.get().countNodes(event);
      return nodes > 0 && mapper.get().countNodes(event) < nodes ? null : common;
    } catch (RuntimeException | StackOverflowError e) {
      return null;
    }
  }

  /** Writes the event with the standard mapper only, or returns null if that is not possible. */
  public byte @Nullable [] writeCommon(Object event) {
    try {
      return standard == null ? null : standard.get().write(event);
    } catch (RuntimeException e) {
      return null;
    }
  }

  /**
   * Reads an event from its {@linkplain #common common form}, falling back to {@code body}.
   *
   * @throws RuntimeException if neither form is a valid event of the type
   */
  public <T> T readCommon(byte[] common, byte[] body, Class<T> type) {
    if (standard == null) {
      return read(body, type);
    }
    try {
      return read(standard.get(), common.length == 0 ? body : common, type, false);
    } catch (RuntimeException e) {
      return read(body, type);
    }
  }

  /** Reads an event with the application's or the standard mapper, whichever fits its fields. */
  @Override
  public <T> T read(byte[] body, Class<T> type) {
    if (standard != null) {
      for (var each : List.of(mapper.get(), standard.get())) {
        try {
          return read(each, body, type, true);
        } catch (RuntimeException e) {
          // Try the next mapper, which may know all the fields.
        }
      }
    }
    return read(mapper.get(), body, type, false);
  }

  private static <T> T read(JsonMapping mapper, byte[] body, Class<T> type, boolean allFields) {
    T event = mapper.read(body, type, allFields);
    if (event == null) {
      throw new IllegalArgumentException("null is not an event");
    }
    return event;
  }
}
