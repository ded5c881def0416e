package io.memberlist.cli;

import io.memberlist.internal.net.PlainText;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses durations such as {@code 200ms}, {@code 1.5s}, {@code 2m}, {@code 1h30m} or ISO 8601's
 * {@code PT5S}.
 */
public final class DurationConverter implements ITypeConverter<Duration> {

  private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);
  private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ns|us|µs|ms|s|m|h)");

  /** Called by picocli. */
  public DurationConverter() {}

  @Override
  public Duration convert(String text) {
    try {
      return parse(PlainText.of(text));
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Parses a duration.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static Duration parse(String text) {
    if (text.equals("0")) {
      return Duration.ZERO;
    }
    if (text.startsWith("PT")) {
      return iso(text);
    }
    var sum = Duration.ZERO;
    int end = 0;
    for (var part = PART.matcher(text); part.find() && part.start() == end; end = part.end()) {
      sum = sum.plusNanos((long) (Double.parseDouble(part.group(1)) * nanos(part.group(2))));
    }
    if (end == 0 || end < text.length()) {
      throw none(text);
    }
    return sum.compareTo(LONGEST) < 0 ? sum : LONGEST;
  }

  private static Duration iso(String text) {
    try {
      var duration = Duration.parse(text);
      if (!duration.isNegative()) {
        return duration.compareTo(LONGEST) < 0 ? duration : LONGEST;
      }
    } catch (DateTimeParseException _) {
      // Reported below.
    }
    throw none(text);
  }

  private static IllegalArgumentException none(String text) {
    return new IllegalArgumentException(
        "\"" + text + "\" is not a duration: expected a value such as 200ms, 1s, 2m");
  }

  private static long nanos(String unit) {
    return switch (unit) {
      case "ns" -> 1L;
      case "us", "µs" -> 1_000L;
      case "ms" -> 1_000_000L;
      case "s" -> 1_000_000_000L;
      case "m" -> 60_000_000_000L;
      default -> 3_600_000_000_000L;
    };
  }
}
