package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ValueNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import com.fasterxml.jackson.databind.ser.std.SqlDateSerializer;
import io.memberlist.spring.internal.spi.FormattedValues;
import io.memberlist.spring.internal.spi.HtmlEscapes;
import io.memberlist.spring.internal.spi.Layout;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The twin of the starter's {@code CompleteModule}, for Jackson 2. */
final class Jackson2CompleteModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  Jackson2CompleteModule() {
    super(Jackson2CompleteModule.class.getName());
    setSerializerModifier(new Writing());
  }

  private static final class Writing extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    /** Jackson calls this after all modifiers have changed the properties. */
    @Override
    public List<BeanPropertyWriter> orderProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> all) {
      return all.stream()
          .map(each -> Jackson2MaskedProperty.of(each, config))
          .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> found) {
      if (found instanceof SqlDateSerializer) {
        return DateSerializer
            .instance; // It writes the local day, which is then read as one in UTC.
      }
      return bean.getBeanClass() == String.class && !Layout.isOfJackson(found.getClass())
          ? new Texts(found)
          : found;
    }

    @Override
    public JsonSerializer<?> modifyKeySerializer(
        SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> found) {
      return type.hasRawClass(String.class) && !Layout.isOfJackson(found.getClass())
          ? new Texts(found)
          : found;
    }
  }

  /** Runs the application's serializer of all strings, or of all keys that are strings. */
  private static final class Texts extends JsonSerializer<Object> implements ContextualSerializer {
    private final JsonSerializer<Object> own;

    @SuppressWarnings("unchecked") // it gets only strings
    Texts(JsonSerializer<?> own) {
      this.own = (JsonSerializer<Object>) own;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider context, BeanProperty property)
        throws JsonMappingException {
      return new Texts(context.handleSecondaryContextualization(own, property));
    }

    @Override
    public void serialize(Object text, JsonGenerator json, SerializerProvider context)
        throws IOException {
      own.serialize(text, new Unescaping(json, text), context);
    }

    @Override
    public void serializeWithType(
        Object text, JsonGenerator json, SerializerProvider context, TypeSerializer types)
        throws IOException {
      serialize(text, json, context); // Jackson never names the class of a string.
    }
  }

  /** The generator with which the application writes one value. */
  static final class Unescaping extends JsonGeneratorDelegate {
    private final HtmlEscapes escapes;

    Unescaping(JsonGenerator json, Object value) {
      super(json, false);
      escapes = new HtmlEscapes(value);
    }

    @Override
    public void writeString(@Nullable String shown) throws IOException {
      super.writeString(escapes.undo(shown));
    }

    @Override
    public void writeFieldName(String shown) throws IOException {
      super.writeFieldName(escapes.undoInKey(shown));
    }
  }

  /** Reads a decimal in a tree as a double only if that keeps its digits. */
  static final class Decimals extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueNode numberNode(@Nullable BigDecimal decimal) {
      return decimal != null && FormattedValues.isDouble(decimal)
          ? numberNode(decimal.doubleValue())
          : super.numberNode(decimal);
    }
  }
}
