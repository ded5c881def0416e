package io.memberlist.spring.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * The JSON of a record of single values, as a template to fill in. It knows only the simplest text:
 * all fields in their order, no null, no white space and no escapes. Its methods return null for
 * anything else, which is then left to Jackson.
 */
final class FlatRecord {

  private static final Set<Class<?>> QUOTED =
      Set.of(String.class, byte[].class, UUID.class, Instant.class, LocalDate.class);
  private static final Set<Class<?>> BARE =
      Set.of(Boolean.class, Integer.class, Long.class, Double.class, BigDecimal.class);

  /** What decoding puts in the place of bytes that are no UTF-8. */
  private static final char REPLACEMENT = 0xfffd;

  /** A field, with the text between the previous value and its own. */
  private record Field(String before, Method accessor, Class<?> type, boolean quoted) {}

  private final Constructor<?> constructor;
  private final Field[] fields;
  private final String end;

  private FlatRecord(Class<?> type) {
    constructor = BeanUtils.getResolvableConstructor(type);
    var components = type.getRecordComponents();
    fields = new Field[components.length];
    var quote = "";
    for (int i = 0; i < fields.length; i++) {
      var value = valueType(components[i]);
      var name = (i == 0 ? "{" : quote + ",") + '"' + components[i].getName() + "\":";
      quote = BARE.contains(value) ? "" : "\"";
      fields[i] = new Field(name + quote, components[i].getAccessor(), value, !quote.isEmpty());
    }
    end = quote + "}";
  }

  /** Returns the template of a type, or null if it is no such record. */
  static @Nullable FlatRecord of(Class<?> type) {
    if (!type.isRecord()
        || isAnnotated(type)
        || !Arrays.stream(type.getRecordComponents()).allMatch(each -> isFlat(valueType(each)))) {
      return null;
    }
    var flat = new FlatRecord(type);
    boolean usable =
        flat.fields.length > 0
            && flat.constructor.trySetAccessible()
            && Arrays.stream(flat.fields).allMatch(field -> field.accessor.trySetAccessible());
    return usable ? flat : null;
  }

  private static Class<?> valueType(RecordComponent component) {
    return ClassUtils.resolvePrimitiveIfNecessary(component.getType());
  }

  /** Jackson 2 writes the name of an enum's constant, and Jackson 3 what its toString returns. */
  private static boolean isFlat(Class<?> type) {
    if (type.isEnum()) {
      return !isAnnotated(type)
          && Arrays.stream(type.getEnumConstants())
              .allMatch(constant -> constant.toString().equals(((Enum<?>) constant).name()));
    }
    return QUOTED.contains(type) || BARE.contains(type);
  }

  /** Any annotation may be one that Jackson or one of its modules obeys. */
  private static boolean isAnnotated(Class<?> type) {
    var constructors = type.getDeclaredConstructors();
    return Stream.<AnnotatedElement[]>of(
                new AnnotatedElement[] {type},
                type.getDeclaredFields(),
                type.getDeclaredMethods(),
                constructors)
            .flatMap(Arrays::stream)
            .flatMap(element -> Arrays.stream(element.getDeclaredAnnotations()))
            .anyMatch(annotation -> !(annotation instanceof ClusterEvent))
        || Arrays.stream(constructors)
            .flatMap(each -> Arrays.stream(each.getParameterAnnotations()))
            .anyMatch(annotations -> annotations.length > 0)
        || Arrays.stream(type.getInterfaces()).anyMatch(FlatRecord::isAnnotated);
  }

  byte @Nullable [] write(Object event) {
    var json = new StringBuilder(128);
    try {
      for (var field : fields) {
        var text = text(field.accessor.invoke(event));
        if (text == null || needsEscapes(text)) {
          return null;
        }
        json.append(field.before).append(text);
      }
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      return null;
    }
    return json.append(end).toString().getBytes(UTF_8);
  }

  private static @Nullable String text(@Nullable Object value) {
    if (value == null || value instanceof String) {
      return (String) value;
    }
    if (value instanceof byte[] bytes) {
      return Base64.getEncoder().encodeToString(bytes);
    }
    return value instanceof Double d && !Double.isFinite(d) ? null : TextValues.write(value);
  }

  private static boolean needsEscapes(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || Character.isSurrogate(c)) {
        return true;
      }
    }
    return false;
  }

  @Nullable Object read(byte[] bytes) {
    var json = new String(bytes, UTF_8);
    if (json.indexOf('\\') >= 0 || json.indexOf(REPLACEMENT) >= 0) {
      return null;
    }
    var values = new Object[fields.length];
    int at = 0;
    try {
      for (int i = 0; i < fields.length; i++) {
        var field = fields[i];
        int start = at + field.before.length();
        int stop = json.indexOf(field.quoted ? '"' : i + 1 < fields.length ? ',' : '}', start);
        var value =
            stop >= 0 && json.startsWith(field.before, at)
                ? parse(json.substring(start, stop), field)
                : null;
        if (value == null) {
          return null;
        }
        values[i] = value;
        at = stop;
      }
      boolean whole = at + end.length() == json.length() && json.endsWith(end);
      return whole ? constructor.newInstance(values) : null;
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      return null;
    }
  }

  /** Takes a value only as it would be written, since parsers differ in what else they accept. */
  private static @Nullable Object parse(String text, Field field) {
    if (field.type == String.class) {
      return text;
    }
    if (text.equals("null")) {
      return null;
    }
    Object value;
    if (field.type == byte[].class) {
      value = Base64.getDecoder().decode(text);
    } else {
      value = field.type == Double.class ? Double.valueOf(text) : TextValues.read(text, field.type);
    }
    return text.equals(text(value)) ? value : null;
  }
}
