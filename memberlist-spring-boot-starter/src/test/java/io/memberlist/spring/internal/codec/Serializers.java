package io.memberlist.spring.internal.codec;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Function;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Serializers and mappers as applications have them, for the Jackson of this Spring Boot. */
final class Serializers {

  private Serializers() {}

  interface Writing<T> {
    void write(T value, JsonGenerator json) throws Exception;
  }

  static class Writes<T> extends ValueSerializer<T> {
    private final Writing<T> writing;

    Writes(Writing<T> writing) {
      this.writing = writing;
    }

    @Override
    public void serialize(T value, JsonGenerator json, SerializationContext context) {
      try {
        writing.write(value, json);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  static class Reads<T> extends ValueDeserializer<T> {
    private final Function<String, T> parser;

    Reads(Function<String, T> parser) {
      this.parser = parser;
    }

    @Override
    public T deserialize(JsonParser json, DeserializationContext context) {
      try {
        return parser.apply(json.getValueAsString());
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  static <T> Writes<T> asText(Function<T, String> text) {
    return new Writes<>((value, json) -> json.writeString(text.apply(value)));
  }

  static String hash(String text) {
    return Integer.toHexString(text.hashCode());
  }

  public static class Hash extends Writes<String> {
    public Hash() {
      super((text, json) -> json.writeString(hash(text)));
    }
  }

  public static class Stars extends Writes<Object> {
    public Stars() {
      super((_, json) -> json.writeString("****"));
    }
  }

  public static class Html extends Writes<String> {
    public Html() {
      super((text, json) -> json.writeString(HtmlUtils.htmlEscape(text)));
    }
  }

  public static class Euros extends Writes<Long> {
    public Euros() {
      super((cents, json) -> json.writeNumber(BigDecimal.valueOf(cents, 2)));
    }
  }

  public static class TwoDigits extends Writes<BigDecimal> {
    public TwoDigits() {
      super((amount, json) -> json.writeNumber(amount.setScale(2, RoundingMode.HALF_UP)));
    }
  }

  /** Formats for a web page, which hide nothing. */
  static SimpleModule forBrowsers() {
    var module =
        new SimpleModule("forBrowsers")
            .addSerializer(String.class, new Html())
            .addSerializer(Long.class, asText(Object::toString))
            .addSerializer(Boolean.class, asText(flag -> flag ? "yes" : "no"))
            .addSerializer(BigDecimal.class, new TwoDigits())
            .addSerializer(LocalDateTime.class, asText(time -> time.toLocalDate().toString()));
    module.setSerializerModifier(
        new ValueSerializerModifier() {
          private static final long serialVersionUID = 1L;

          @Override
          public List<BeanPropertyWriter> changeProperties(
              SerializationConfig config,
              BeanDescription.Supplier bean,
              List<BeanPropertyWriter> all) {
            all.stream()
                .filter(each -> each.getType().hasRawClass(Long.class))
                .forEach(each ->
                    each.assignNullSerializer(new Writes<>((_, json) -> json.writeNumber(0))));
            return all;
          }
        });
    return module;
  }

  /** A mapper that escapes HTML in its generator. */
  static JsonMapper.Builder escapingCharacters() {
    var escapes =
        new CharacterEscapes() {
          private static final long serialVersionUID = 1L;

          @Override
          public int[] getEscapeCodesForAscii() {
            var codes = standardAsciiEscapesForJSON();
            codes['&'] = ESCAPE_CUSTOM;
            return codes;
          }

          @Override
          public SerializableString getEscapeSequence(int character) {
            return character == '&' ? new SerializedString("&amp;") : null;
          }
        };
    return JsonMapper.builder(new JsonFactoryBuilder().characterEscapes(escapes).build());
  }
}
