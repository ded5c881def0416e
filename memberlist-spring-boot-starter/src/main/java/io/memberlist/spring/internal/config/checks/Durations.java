package io.memberlist.spring.internal.config.checks;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.convert.DurationStyle;

/** Formats durations as they are written in properties, such as {@code 500ms} or {@code 5s}. */
public final class Durations {

  private Durations() {}

  public static String format(Duration value) {
    var unit = value.toMillis() % 1000 == 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS;
    return DurationStyle.SIMPLE.print(value, unit);
  }
}
