package io.memberlist.cli;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Formats times without the JDK's formatters, which take longer to load than a node takes to start.
 */
public final class Timestamp {

  private Timestamp() {}

  /** Formats the instant as RFC 3339 in UTC, with 0, 3, 6 or 9 fractional digits as needed. */
  public static String utc(Instant instant) {
    var time =
        LocalDateTime.ofEpochSecond(instant.getEpochSecond(), instant.getNano(), ZoneOffset.UTC);
    var text = time.toString();
    boolean withoutSeconds = time.getSecond() == 0 && time.getNano() == 0;
    return text + (withoutSeconds ? ":00Z" : "Z");
  }

  /** Returns the time of day in the zone, as {@code HH:mm:ss.SSS}. */
  public static String local(Instant instant, ZoneId zone) {
    var time = LocalTime.ofInstant(instant, zone);
    var text = new StringBuilder(12);
    padded(text, time.getHour(), 2).append(':');
    padded(text, time.getMinute(), 2).append(':');
    padded(text, time.getSecond(), 2).append('.');
    return padded(text, time.getNano() / 1_000_000, 3).toString();
  }

  private static StringBuilder padded(StringBuilder text, int number, int digits) {
    var decimal = Integer.toString(number);
    return text.append("0".repeat(digits - decimal.length())).append(decimal);
  }
}
