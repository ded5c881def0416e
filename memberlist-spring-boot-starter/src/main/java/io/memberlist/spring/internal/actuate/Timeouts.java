package io.memberlist.spring.internal.actuate;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;

/**
 * Parses the {@code timeout} parameter. Spring Boot's own conversion does not say why a value is
 * invalid.
 */
final class Timeouts {

  private Timeouts() {}

  static @Nullable Duration parse(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    try {
      // Convert to milliseconds now, so that an overflow is reported before the operation starts.
      return Duration.ofMillis(DurationStyle.detectAndParse(text.strip()).toMillis());
    } catch (IllegalArgumentException | ArithmeticException _) {
      throw EndpointException.badRequest(
          ("'%s' is not a valid timeout; expected a time such as 500ms, 30s or 1m. A bare number"
                  + " means milliseconds.")
              .formatted(text),
          "timeout");
    }
  }
}
