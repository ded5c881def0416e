package io.memberlist.spring.internal.overview;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a JSON object as a map, which the live page can write without Jackson. */
final class Fields {

  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Map<String, Object> fields = new LinkedHashMap<>();

  private Fields() {}

  static Fields of(String name, @Nullable Object value) {
    return new Fields().and(name, value);
  }

  /** Adds a field unless it is null. An instant becomes ISO-8601 text, a duration milliseconds. */
  Fields and(String name, @Nullable Object value) {
    switch (value) {
      case null -> {}
      case Instant instant -> fields.put(name, MILLIS.format(instant));
      case Duration duration -> fields.put(name, duration.toMillis());
      default -> fields.put(name, value);
    }
    return this;
  }

  Map<String, Object> toMap() {
    return fields;
  }
}
