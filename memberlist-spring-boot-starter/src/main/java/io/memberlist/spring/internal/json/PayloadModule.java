package io.memberlist.spring.internal.json;

import io.memberlist.spring.internal.spi.EventSources;
import io.memberlist.spring.internal.spi.FormattedValues;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * What every mapper of events, requests and answers needs: it leaves out an event's source, and
 * keeps the digits of a decimal and the order of a set.
 */
final class PayloadModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("unchecked") // Jackson declares its deserializer of numbers for Object
  PayloadModule() {
    super(PayloadModule.class.getName());
    setSerializerModifier(new Hiding());
    addDeserializer(
        Number.class, (ValueDeserializer<Number>) (ValueDeserializer<?>) new Decimals());
    addAbstractTypeMapping(Set.class, LinkedHashSet.class);
  }

  private static final class Hiding extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> all) {
      for (var each : all) {
        if (EventSources.isSource(bean.getBeanClass(), each.getMember().getName())
            && !each.hasSerializer()) {
          each.assignSerializer(new SourceSerializer(new EventSources(bean.getBeanClass())));
        }
      }
      // A naming strategy must not bring back what the class ignores by its Java name.
      var ignorals = config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo());
      var ignored = ignorals == null ? Set.of() : ignorals.findIgnoredForSerialization();
      for (var each : bean.get().findProperties()) {
        if (!each.isExplicitlyNamed() && ignored.contains(each.getInternalName())) {
          all.removeIf(writer -> writer.getName().equals(each.getName()));
        }
      }
      return all;
    }
  }

  private static final class SourceSerializer extends ValueSerializer<Object> {
    private final EventSources sources;

    SourceSerializer(EventSources sources) {
      this.sources = sources;
    }

    @Override
    public void serialize(Object source, JsonGenerator json, SerializationContext context) {
      var sent = sources.sent(source);
      context.findContentValueSerializer(sent.getClass(), null).serialize(sent, json, context);
    }

    @Override
    public void serializeWithType(
        Object source, JsonGenerator json, SerializationContext context, TypeSerializer types) {
      var sent = sources.sent(source);
      context
          .findContentValueSerializer(sent.getClass(), null)
          .serializeWithType(sent, json, context, types);
    }
  }

  /** Jackson also asks this for the numbers in a field of the type {@code Object}. */
  private static final class Decimals extends NumberDeserializers.NumberDeserializer {

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) {
      return json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
              && !context.isEnabled(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          ? FormattedValues.decimal(json.getString())
          : super.deserialize(json, context);
    }
  }
}
