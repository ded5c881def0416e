package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link ClusterEventCodec} that reads and writes JSON using Jackson.
 *
 * @hidden
 */
@Internal
public final class JacksonClusterEventCodec implements ClusterEventCodec {

  private static final byte[] THE_SAME = {};

  private final Supplier<JsonMapper> mapper;
  private final @Nullable Supplier<JsonMapper> standard;

  /** Creates a codec that uses the mapper as is. All applications must configure theirs alike. */
  public JacksonClusterEventCodec(JsonMapper mapper) {
    this(() -> mapper, null);
  }

  private JacksonClusterEventCodec(
      Supplier<JsonMapper> mapper, @Nullable Supplier<JsonMapper> standard) {
    this.mapper = mapper;
    this.standard = standard;
  }

  /**
   * Creates a codec that works however other applications configure Jackson. It writes events with
   * a standard mapper and also with the application's, for members that support only that form and
   * for types that need its modules.
   *
   * @param beans provides the application's mapper, which is looked up on the first event
   */
  public static JacksonClusterEventCodec ofApplication(BeanFactory beans) {
    Supplier<JsonMapper> standard = SingletonSupplier.of(JacksonClusterEventCodec::standard);
    return new JacksonClusterEventCodec(
        SingletonSupplier.of(() -> beans.getBeanProvider(JsonMapper.class).getIfUnique(standard)),
        standard);
  }

  /** Fields that only one version of a type has are no hindrance. */
  private static JsonMapper standard() {
    return JsonMapper.builder()
        .findAndAddModules()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .build();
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
      return mapper.get().writeValueAsBytes(event);
    } catch (JacksonException e) {
      if (standard == null) {
        throw e;
      }
      return standard.get().writeValueAsBytes(event);
    }
  }

  /**
   * The event in a form that every application reads.
   *
   * @param body the event as its application is set up
   * @return empty if that is the common form already, null if something would be lost in it
   */
  public byte @Nullable [] common(Object event, byte[] body) {
    if (standard == null) {
      return null;
    }
    try {
      var common = standard.get().writeValueAsBytes(event);
      var back = standard.get().readValue(common, event.getClass());
      boolean whole = event.equals(back) || Arrays.equals(write(back), body);
      return whole ? Arrays.equals(common, body) ? THE_SAME : common : null;
    } catch (JacksonException e) {
      return null;
    }
  }

  /**
   * Reads what {@link #common} has written.
   *
   * @throws RuntimeException if neither form is such an event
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
      for (var each : new JsonMapper[] {mapper.get(), standard.get()}) {
        try {
          return read(each, body, type, true);
        } catch (RuntimeException e) {
          // the next one may know the fields
        }
      }
    }
    return read(mapper.get(), body, type, false);
  }

  private static <T> T read(JsonMapper mapper, byte[] body, Class<T> type, boolean allFields) {
    try {
      var reader = mapper.readerFor(type);
      T event =
          (allFields ? reader.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) : reader)
              .readValue(body);
      if (event == null) {
        throw new IllegalArgumentException("null is not an event");
      }
      return event;
    } catch (JacksonException e) {
      // its message quotes the content
      throw new IllegalArgumentException(
          e.getClass().getSimpleName() + " at " + e.getPathReference(), e);
    }
  }
}
