package io.memberlist.spring.internal.config;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.convert.DurationStyle;

/** Durations as one would write them among properties: {@code 500ms}, {@code 5s}. */
public final class Durations {

  private Durations() {}

  public static String format(Duration value) {
    var unit = value.toMillis() % 1000 == 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS;
    return DurationStyle.SIMPLE.print(value, unit);
  }
}
