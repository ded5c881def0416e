package io.memberlist.spring.autoconfigure.actuate;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Instants as texts with milliseconds, so that the JSON depends on no mapper's settings. */
final class IsoInstants {

  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private IsoInstants() {}

  static String format(Instant instant) {
    return MILLIS.format(instant);
  }

  static @Nullable String formatOrNull(@Nullable Instant instant) {
    return instant == null ? null : format(instant);
  }
}
