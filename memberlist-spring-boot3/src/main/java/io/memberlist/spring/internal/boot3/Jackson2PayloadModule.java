package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.memberlist.spring.internal.spi.EventSources;
import io.memberlist.spring.internal.spi.FormattedValues;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The twin of the starter's {@code PayloadModule}, for Jackson 2. */
final class Jackson2PayloadModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("unchecked") // Jackson declares its deserializer of numbers for Object
  Jackson2PayloadModule() {
    super(Jackson2PayloadModule.class.getName());
    setSerializerModifier(new Hiding());
    addDeserializer(Number.class, (JsonDeserializer<Number>) (JsonDeserializer<?>) new Decimals());
    addAbstractTypeMapping(Set.class, LinkedHashSet.class);
  }

  private static final class Hiding extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> all) {
      for (var each : all) {
        if (EventSources.isSource(bean.getBeanClass(), each.getMember().getName())
            && !each.hasSerializer()) {
          each.assignSerializer(new SourceSerializer(new EventSources(bean.getBeanClass())));
        }
      }
      // A naming strategy must not bring back what the class ignores by its Java name.
      var ignorals = config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo());
      var ignored = ignorals == null ? Set.of() : ignorals.findIgnoredForSerialization();
      for (var each : bean.findProperties()) {
        if (!each.isExplicitlyNamed() && ignored.contains(each.getInternalName())) {
          all.removeIf(writer -> writer.getName().equals(each.getName()));
        }
      }
      return all;
    }
  }

  private static final class SourceSerializer extends JsonSerializer<Object> {
    private final EventSources sources;

    SourceSerializer(EventSources sources) {
      this.sources = sources;
    }

    @Override
    public void serialize(Object source, JsonGenerator json, SerializerProvider context)
        throws IOException {
      var sent = sources.sent(source);
      context.findContentValueSerializer(sent.getClass(), null).serialize(sent, json, context);
    }

    @Override
    public void serializeWithType(
        Object source, JsonGenerator json, SerializerProvider context, TypeSerializer types)
        throws IOException {
      var sent = sources.sent(source);
      context
          .findContentValueSerializer(sent.getClass(), null)
          .serializeWithType(sent, json, context, types);
    }
  }

  /** Jackson also asks this for the numbers in a field of the type {@code Object}. */
  private static final class Decimals extends NumberDeserializers.NumberDeserializer {
    private static final long serialVersionUID = 1L;

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
              && !context.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          ? FormattedValues.decimal(json.getText())
          : super.deserialize(json, context);
    }
  }
}
