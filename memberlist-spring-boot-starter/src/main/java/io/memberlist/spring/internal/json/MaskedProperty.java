package io.memberlist.spring.internal.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import io.memberlist.spring.internal.spi.CompleteAnnotations;
import io.memberlist.spring.internal.spi.Layout;
import io.memberlist.spring.internal.spi.Layout.Mask;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.util.NameTransformer;

/**
 * A property in which the application has a say. It may mask it, but not escape it or fill a null.
 */
final class MaskedProperty extends BeanPropertyWriter {

  private final BeanPropertyWriter own;
  private final Mask mask;

  private MaskedProperty(BeanPropertyWriter own, Mask mask) {
    super(own);
    this.own = own;
    this.mask = mask;
  }

  /** Wraps a property that all modifiers have seen, unless Jackson alone writes it. */
  static BeanPropertyWriter of(BeanPropertyWriter property, SerializationConfig config) {
    if (property instanceof MaskedProperty
        || property instanceof AnyGetterWriter
        || property.isUnwrapping()
        || property.isVirtual()) {
      return property;
    }
    var mask = hasSerializer(property, config) ? Mask.SERIALIZER : filterOf(property, config);
    return mask != Mask.NONE || property.hasNullSerializer()
        ? new MaskedProperty(property, mask)
        : property;
  }

  private static boolean hasSerializer(BeanPropertyWriter property, SerializationConfig config) {
    var annotations = config.getAnnotationIntrospector();
    var member = property.getMember();
    return property.hasSerializer()
        || member.hasAnnotation(JsonSerialize.class)
        || member.hasAnnotation(JsonIdentityReference.class)
        || annotations.findKeySerializer(config, member) != null
        || annotations.findContentSerializer(config, member) != null
        || annotations.findSerializationConverter(config, member) != null
        || annotations.findSerializationContentConverter(config, member) != null
        || annotations.findFilterId(config, member) != null
        || (property.getType().isMapLikeType() && hidesEntries(property));
  }

  private static boolean hidesEntries(BeanPropertyWriter map) {
    return map.getAnnotation(JsonIgnoreProperties.class) != null
        || map.getAnnotation(JsonIncludeProperties.class) != null
        || CompleteAnnotations.filters(
            JsonInclude.Value.from(map.getAnnotation(JsonInclude.class)));
  }

  private static Mask filterOf(BeanPropertyWriter property, SerializationConfig config) {
    boolean filtered =
        !Layout.isOfJackson(property.getClass())
            || config.getActiveView() != null
            || config.getFilterProvider() != null
            || CompleteAnnotations.filters(
                JsonInclude.Value.from(property.getAnnotation(JsonInclude.class)))
            || CompleteAnnotations.filters(
                JsonInclude.Value.from(property.getContextAnnotation(JsonInclude.class)));
    return filtered ? Mask.FILTER : Mask.NONE;
  }

  static Layout.Property describe(BeanPropertyWriter property, SerializationConfig config) {
    return new Layout.Property(
        property instanceof AnyGetterWriter ? null : property.getName(),
        property.getMember().getMember(),
        property instanceof MaskedProperty masked ? masked.mask : filterOf(property, config),
        property.getAnnotation(JsonFormat.class) != null,
        property::get,
        property);
  }

  @Override
  public void serializeAsProperty(Object bean, JsonGenerator json, SerializationContext context)
      throws Exception {
    var value = get(bean);
    if (value == null) {
      json.writeNullProperty(getName());
    } else {
      own.serializeAsProperty(bean, new CompleteModule.Unescaping(json, value), context);
    }
  }

  @Override
  public void serializeAsElement(Object bean, JsonGenerator json, SerializationContext context)
      throws Exception {
    own.serializeAsElement(bean, json, context);
  }

  @Override
  public BeanPropertyWriter rename(NameTransformer names) {
    return new MaskedProperty(own.rename(names), mask);
  }

  @Override
  public void assignSerializer(ValueSerializer<Object> serializer) {
    super.assignSerializer(serializer);
    own.assignSerializer(serializer);
  }

  @Override
  public void assignNullSerializer(ValueSerializer<Object> serializer) {
    super.assignNullSerializer(serializer);
    own.assignNullSerializer(serializer);
  }

  @Override
  public void setNonTrivialBaseType(JavaType type) {
    own.setNonTrivialBaseType(type);
  }

  @Override
  public void fixAccess(SerializationConfig config) {
    super.fixAccess(config);
    own.fixAccess(config);
  }
}
