package io.memberlist.spring.internal.json;

import io.memberlist.Node;
import io.memberlist.spring.internal.spi.NodeJson;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/**
 * Lets Jackson 3 write and read a {@link Node} as {@link NodeJson}. Annotations on {@code Node}
 * would override applications' mix-ins. This module instead replaces only Jackson's defaults, so an
 * application's own format wins whatever the order of modules. {@code Jackson2NodeModule} does the
 * same for Jackson 2.
 */
public final class NodeModule extends SimpleModule {
  private static final long serialVersionUID = 1L;

  /** Creates the module. Jackson's {@code findAndAddModules} calls this too. */
  public NodeModule() {
    super(NodeModule.class.getName());
    setSerializerModifier(new WhereUnknown());
    setDeserializerModifier(new BeforeConstructor());
  }

  /**
   * Supplies a serialiser only if Jackson found none, so that custom serialisers and mix-ins still
   * win.
   */
  private static final class WhereUnknown extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> found) {
      return bean.getBeanClass() == Node.class && found instanceof UnknownSerializer
          ? new NodeSerializer()
          : found;
    }
  }

  private static final class BeforeConstructor extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> found) {
      return bean.getBeanClass() == Node.class
              && found instanceof BeanDeserializer
              && config.findMixInClassFor(Node.class) == null
          ? new NodeDeserializer(found)
          : found;
    }
  }

  private static final class NodeSerializer extends ValueSerializer<Node> {

    @Override
    public void serialize(Node node, JsonGenerator json, SerializationContext context) {
      json.writeStartObject(node);
      write(NodeJson.fields(node), json);
      json.writeEndObject();
    }

    @Override
    public void serializeWithType(
        Node node, JsonGenerator json, SerializationContext context, TypeSerializer types) {
      var id = types.writeTypePrefix(json, context, types.typeId(node, JsonToken.START_OBJECT));
      write(NodeJson.fields(node), json);
      types.writeTypeSuffix(json, context, id);
    }

    private static void write(Map<?, ?> fields, JsonGenerator json) {
      for (var field : fields.entrySet()) {
        json.writeName(field.getKey().toString());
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

  /**
   * Reads the {@link NodeJson} format, and leaves any other JSON to Jackson's constructor-based
   * deserialiser.
   */
  private static final class NodeDeserializer extends DelegatingDeserializer {

    NodeDeserializer(ValueDeserializer<?> byConstructor) {
      super(byConstructor);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> byConstructor) {
      return new NodeDeserializer(byConstructor);
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) {
      var tokens = context.bufferForInputBuffering(json).deserialize(json, context);
      var tree = context.readTree(tokens.asParserOnFirstToken(context));
      if (!tree.has("since")) {
        return super.deserialize(tokens.asParserOnFirstToken(context), context);
      }
      try {
        var tags = new HashMap<String, String>();
        tree.path("tags")
            .properties()
            .forEach(tag -> tags.put(tag.getKey(), tag.getValue().asString()));
        return NodeJson.read(at -> tree.at(at).asString(null), tags);
      } catch (RuntimeException e) {
        return context.reportInputMismatch(Node.class, "not the JSON of a node: %s", e);
      }
    }
  }
}
