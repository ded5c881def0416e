package io.memberlist.spring.autoconfigure.actuate;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;

/** Reads the parameter {@code timeout}, because Spring Boot's conversion fails without a reason. */
final class Timeouts {

  private Timeouts() {}

  static @Nullable Duration parse(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    try {
      // Operations wait in milliseconds, so an overflow must show before one has begun.
      return Duration.ofMillis(DurationStyle.detectAndParse(text.strip()).toMillis());
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw EndpointException.badRequest(
          ("'%s' is not a valid timeout; expected a time such as 500ms, 30s or 1m. A bare number"
                  + " means milliseconds.")
              .formatted(text),
          "timeout");
    }
  }
}
