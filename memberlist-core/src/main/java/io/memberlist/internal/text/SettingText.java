package io.memberlist.internal.text;

import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.PlainText;
import io.memberlist.internal.net.Seed;
import io.memberlist.internal.net.SeedList;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses settings that are typed by users or read from files, variables and shells. */
public final class SettingText {

  private static final int DEFAULT_PORT = 7946;

  private static final Map<String, Long> NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L,
          "d", 86_400_000_000_000L);

  private static final Pattern PART = Pattern.compile("([0-9]++(?:\\.[0-9]++)?)(ns|us|ms|[smhd])");
  private static final Pattern DURATION = Pattern.compile("-?(0|(" + PART + ")++)");

  private SettingText() {}

  /**
   * Strips surrounding whitespace, line breaks, a byte-order mark and one pair of quotes, which
   * some tools pass on as part of the value.
   */
  public static String plain(String text) {
    return PlainText.of(text);
  }

  /**
   * Decodes file content as UTF-8, or as UTF-16 (which Windows editors and shells may write) if its
   * byte-order mark says so.
   */
  public static String decode(byte[] file) {
    int start = file.length < 2 ? 0 : (file[0] & 0xff) << 8 | file[1] & 0xff;
    boolean utf16 = start == 0xfeff || start == 0xfffe;
    var text = new String(file, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    return text.startsWith("\ufeff") ? text.substring(1) : text;
  }

  /**
   * Normalizes an IP address. Applies {@link #plain}, removes IPv6 brackets and compresses the
   * address, as in {@code 2001:db8::5}.
   */
  public static String address(String text) {
    var plain = PlainText.of(text);
    boolean bracketed = plain.startsWith("[") && plain.endsWith("]");
    var inner = bracketed ? plain.substring(1, plain.length() - 1) : plain;
    var ip = IpAddress.parse(inner);
    return ip == null ? plain : IpAddress.text(ip);
  }

  /** Splits strings into entries at commas, semicolons, whitespace and line breaks. */
  public static List<String> list(Collection<String> texts) {
    return texts.stream().flatMap(text -> PlainText.words(text).stream()).toList();
  }

  /**
   * Splits strings into seeds of the form {@code [name/]host[:port]}. Works like {@link #list},
   * except that a node name may contain spaces.
   */
  public static List<String> seeds(Collection<String> texts) {
    return SeedList.of(texts);
  }

  /**
   * Validates a seed without accessing the network.
   *
   * @throws IllegalArgumentException if the seed can never work; the message says why
   */
  public static void checkSeed(String entry) {
    var seed = Seed.parse(entry, DEFAULT_PORT);
    if (seed.port() == 0 && !seed.service()) {
      throw new IllegalArgumentException(
          "\"" + entry + "\" has port 0, which cannot be connected to");
    }
  }

  public static int number(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("must be a whole number", e);
    }
  }

  public static boolean flag(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException("must be true or false");
    };
  }

  public static Map<String, String> labels(String text) {
    var labels = new LinkedHashMap<String, String>();
    for (var label : text.split(";")) {
      int sign = label.indexOf('=');
      if (sign > 0) {
        labels.put(label.substring(0, sign).strip(), label.substring(sign + 1).strip());
      } else if (!label.isBlank()) {
        throw new IllegalArgumentException("must be labels such as a=b;c=d");
      }
    }
    return labels;
  }

  public static Duration duration(String text) {
    if (!DURATION.matcher(text).matches()) {
      throw new IllegalArgumentException("must be a duration such as 200ms, 1s or 2m");
    }
    var nanos = BigDecimal.ZERO;
    for (var part = PART.matcher(text); part.find(); ) {
      var unit = BigDecimal.valueOf(Objects.requireNonNull(NANOS.get(part.group(2))));
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
    }
    try {
      var sum = Duration.ofNanos(nanos.setScale(0, RoundingMode.DOWN).longValueExact());
      return text.startsWith("-") ? sum.negated() : sum;
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("is too long", e);
    }
  }

  /** Formats a value so that it can be parsed again. */
  public static String of(@Nullable Object value) {
    if (value instanceof Duration duration) {
      return text(duration);
    } else if (value instanceof List<?> list) {
      return list.stream().map(String::valueOf).collect(Collectors.joining(";"));
    } else if (value instanceof Map<?, ?> labels) {
      return of(labels.entrySet().stream().toList()); // an entry prints as key=value
    }
    return value == null ? "" : value.toString();
  }

  private static String text(Duration value) {
    if (value.isNegative()) {
      return "-" + text(value.negated());
    }
    boolean millis = value.toSeconds() == 0 && value.toMillis() > 0;
    return millis && value.getNano() % 1_000_000 == 0
        ? value.toMillis() + "ms"
        : value.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }
}
