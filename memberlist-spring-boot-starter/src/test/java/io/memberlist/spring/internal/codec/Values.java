package io.memberlist.spring.internal.codec;

import com.fasterxml.jackson.annotation.JsonBackReference;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.context.ApplicationEvent;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;

/**
 * Makes values from a seed. With the same seed, the {@code arriving} ones are what a receiver must
 * get for those that are sent.
 */
record Values(Random random, boolean arriving) {

  static final String SECRET = "SECRET";

  private static final List<String> PARTS =
      List.of(
          "a", "B", "_", "-", " ", "\"", "\\", "\n", "ö", "茶", "🍵", "&", "<", "&amp;", "'", "7");

  String text() {
    return String.join("", some(() -> PARTS.get(random.nextInt(PARTS.size()))));
  }

  /** Returns a text that stays at home. */
  String secret() {
    var secret = SECRET + random.nextInt();
    return arriving ? null : secret;
  }

  long number() {
    return random.nextLong() >> random.nextInt(64);
  }

  BigDecimal amount() {
    return new BigDecimal(new BigInteger(1 + random.nextInt(90), random), random.nextInt(12));
  }

  UUID id() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  Instant time() {
    return Instant.ofEpochSecond(random.nextLong(4_000_000_000L), random.nextInt(1_000_000_000));
  }

  ZonedDateTime zoned() {
    return time().atZone(ZoneId.of(oneOf("Europe/Oslo", "Asia/Kathmandu", "UTC", "Z", "+02:00")));
  }

  @SafeVarargs
  final <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  <T> T orNull(T value) {
    return random.nextInt(3) == 0 ? null : value;
  }

  <T> List<T> some(Supplier<T> each) {
    return new ArrayList<>(Stream.generate(each).limit(random.nextInt(5)).toList());
  }

  <K, V> Map<K, V> map(Supplier<K> keys, Supplier<V> values) {
    var map = new HashMap<K, V>();
    some(keys).forEach(key -> map.put(key, values.get()));
    return map;
  }

  /**
   * Shows all fields and classes of a value, so that two values can be compared without Jackson.
   */
  static String describe(Object value) {
    return switch (value) {
      case null -> "null";
      case JsonNode tree when tree.isNumber() -> tree.decimalValue().toPlainString();
      case JsonNode tree -> describe(tree.properties());
      case java.sql.Date day -> Long.toString(day.getTime());
      case Date date -> date.toInstant().toString();
      case Optional<?> one -> "Optional " + describe(one.orElse(null));
      case Map.Entry<?, ?> entry -> describe(entry.getKey()) + "=" + describe(entry.getValue());
      case Map<?, ?> map -> describe(map.entrySet());
      case Set<?> set -> set.stream().map(Values::describe).sorted().toList().toString();
      case Collection<?> all -> all.stream().map(Values::describe).toList().toString();
      case Locale locale -> locale.toLanguageTag();
      case Enum<?> constant -> constant.name();
      default -> {
        var type = value.getClass();
        if (type.isArray()) {
          yield describe(Arrays.asList(ObjectUtils.toObjectArray(value)));
        }
        yield type.getSimpleName() + ":" + (isOurs(type) ? fieldsOf(value) : value);
      }
    };
  }

  private static boolean isOurs(Class<?> type) {
    return type.getPackage() == Values.class.getPackage();
  }

  private static List<String> fieldsOf(Object value) {
    var fields = new ArrayList<String>();
    if (value instanceof ApplicationEvent event) {
      fields.add(describe(event.getSource()));
    }
    ReflectionUtils.doWithFields(
        value.getClass(),
        field -> {
          field.setAccessible(true);
          fields.add(field.getName() + "=" + describe(field.get(value)));
        },
        field ->
            isOurs(field.getDeclaringClass())
                && !Modifier.isStatic(field.getModifiers())
                && !field.isAnnotationPresent(JsonBackReference.class));
    return fields;
  }
}
