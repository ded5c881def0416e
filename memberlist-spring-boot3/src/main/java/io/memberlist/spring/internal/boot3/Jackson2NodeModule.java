package io.memberlist.spring.internal.boot3;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import io.memberlist.Node;
import io.memberlist.spring.internal.spi.NodeJson;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets Jackson 2 write and read a {@link Node} as {@link NodeJson}. It is the twin of the starter's
 * {@code NodeModule}.
 */
public final class Jackson2NodeModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  /** Creates the module. Jackson's {@code findAndAddModules} calls this too. */
  public Jackson2NodeModule() {
    super(Jackson2NodeModule.class.getName());
    setSerializerModifier(new WhereUnknown());
    setDeserializerModifier(new BeforeConstructor());
  }

  /** A mapper that finds anything to write, be it by a serializer or a mix-in, keeps its form. */
  private static final class WhereUnknown extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> found) {
      return bean.getBeanClass() == Node.class && found instanceof UnknownSerializer
          ? new NodeSerializer()
          : found;
    }
  }

  private static final class BeforeConstructor extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> found) {
      return bean.getBeanClass() == Node.class
              && found instanceof BeanDeserializer
              && config.findMixInClassFor(Node.class) == null
          ? new NodeDeserializer(found)
          : found;
    }
  }

  private static final class NodeSerializer extends JsonSerializer<Node> {

    @Override
    public void serialize(Node node, JsonGenerator json, SerializerProvider context)
        throws IOException {
      json.writeStartObject(node);
      write(NodeJson.fields(node), json);
      json.writeEndObject();
    }

    @Override
    public void serializeWithType(
        Node node, JsonGenerator json, SerializerProvider context, TypeSerializer types)
        throws IOException {
      var id = types.writeTypePrefix(json, types.typeId(node, JsonToken.START_OBJECT));
      write(NodeJson.fields(node), json);
      types.writeTypeSuffix(json, id);
    }

    private static void write(Map<?, ?> fields, JsonGenerator json) throws IOException {
      for (var field : fields.entrySet()) {
        json.writeFieldName(field.getKey().toString());
        switch (field.getValue()) {
          case Map<?, ?> inner -> {
            json.writeStartObject();
            write(inner, json);
            json.writeEndObject();
          }
          case Number number -> json.writeNumber(number.longValue());
          case Boolean flag -> json.writeBoolean(flag);
          default -> json.writeString(field.getValue().toString());
        }
      }
    }
  }

  /** Leaves other forms to the constructor, which reads what a mapper has taken from the fields. */
  private static final class NodeDeserializer extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    NodeDeserializer(JsonDeserializer<?> byConstructor) {
      super(byConstructor);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> byConstructor) {
      return new NodeDeserializer(byConstructor);
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
      var tokens = context.bufferForInputBuffering(json).deserialize(json, context);
      var tree = context.readTree(tokens.asParserOnFirstToken());
      if (!tree.has("since")) {
        return super.deserialize(tokens.asParserOnFirstToken(), context);
      }
      try {
        var tags = new HashMap<String, String>();
        tree.path("tags")
            .properties()
            .forEach(tag -> tags.put(tag.getKey(), tag.getValue().asText()));
        return NodeJson.read(at -> tree.at(at).asText(null), tags);
      } catch (RuntimeException e) {
        return context.reportInputMismatch(Node.class, "not the JSON of a node: %s", e);
      }
    }
  }
}
