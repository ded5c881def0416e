package io.memberlist.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.spring.internal.spi.FormattedValues;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.util.ClassUtil;

/**
 * Leaves {@link FormattedValues}, nulls and the reading of strings to the standard mapper, so that
 * no format of the application changes a value.
 */
final class ExactModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  private final ObjectMapper standard;

  ExactModule(ObjectMapper standard) {
    super(ExactModule.class.getName());
    this.standard = standard;
    setDefaultNullValueSerializer(NullSerializer.instance);
  }

  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    context.insertAnnotationIntrospector(new Precedence());
  }

  /** What an introspector finds for a class takes precedence over all modules and mix-ins. */
  private final class Precedence extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Object findSerializer(MapperConfig<?> config, Annotated type) {
      return type instanceof AnnotatedClass && FormattedValues.include(type.getRawType())
          ? new Writer(standard.writer().without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE))
          : null;
    }

    /** A value that is only kept out of the application's input is shown, so the copy needs it. */
    @Override
    public JsonProperty.@Nullable Access findPropertyAccess(
        MapperConfig<?> config, Annotated member) {
      var property = member.getAnnotation(JsonProperty.class);
      return property != null && property.access() == JsonProperty.Access.READ_ONLY
          ? JsonProperty.Access.READ_WRITE
          : null;
    }

    @Override
    public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated type) {
      var raw = type.getRawType();
      return type instanceof AnnotatedClass && (raw == String.class || FormattedValues.include(raw))
          ? new Reader(raw, standard.readerFor(raw))
          : null;
    }
  }

  private static final class Writer extends StdScalarSerializer<Object> {
    private final ObjectWriter standard;

    Writer(ObjectWriter standard) {
      super(Object.class);
      this.standard = standard;
    }

    @Override
    public void serialize(Object value, JsonGenerator json, SerializationContext context) {
      if (value instanceof Integer || value instanceof Long) {
        json.writeNumber(((Number) value).longValue()); // the same, without a context for each
      } else {
        standard.writeValue(json, value);
      }
    }
  }

  private static final class Reader extends StdScalarDeserializer<Object> {
    private final ObjectReader standard;

    Reader(Class<?> type, ObjectReader standard) {
      super(type);
      this.standard = standard.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) {
      return standard.readValue(json);
    }

    @Override
    public @Nullable Object getNullValue(DeserializationContext context) {
      return handledType().isPrimitive() ? ClassUtil.defaultValue(handledType()) : null;
    }
  }
}
