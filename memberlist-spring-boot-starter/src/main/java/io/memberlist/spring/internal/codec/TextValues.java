package io.memberlist.spring.internal.codec;

import static java.util.Map.entry;

import io.memberlist.cluster.internal.codec.UnreadableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Converts simple values to and from text for {@link RecordClusterEventCodec}. The codec uses this
 * for map keys, and for values such as dates that it does not write as a MessagePack number or
 * boolean.
 */
final class TextValues {

  /** The most characters in a number, limited because parsing takes quadratic time. */
  private static final int LONGEST_NUMBER = 1000;

  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.ofEntries(
          entry(String.class, text -> text),
          entry(Character.class, TextValues::character),
          entry(Boolean.class, Boolean::valueOf),
          entry(Byte.class, Byte::valueOf),
          entry(Short.class, Short::valueOf),
          entry(Integer.class, Integer::valueOf),
          entry(Long.class, Long::valueOf),
          entry(BigInteger.class, text -> new BigInteger(number(text))),
          entry(BigDecimal.class, text -> new BigDecimal(number(text))),
          entry(UUID.class, UUID::fromString),
          entry(URI.class, URI::create),
          entry(Locale.class, Locale::forLanguageTag),
          entry(Currency.class, Currency::getInstance),
          entry(Date.class, text -> Date.from(Instant.parse(text))),
          entry(Instant.class, Instant::parse),
          entry(Duration.class, Duration::parse),
          entry(Period.class, Period::parse),
          entry(LocalDate.class, LocalDate::parse),
          entry(LocalTime.class, LocalTime::parse),
          entry(LocalDateTime.class, LocalDateTime::parse),
          entry(OffsetTime.class, OffsetTime::parse),
          entry(OffsetDateTime.class, OffsetDateTime::parse),
          entry(ZonedDateTime.class, ZonedDateTime::parse),
          entry(Year.class, text -> Year.of(Integer.parseInt(text))),
          entry(YearMonth.class, YearMonth::parse),
          entry(MonthDay.class, MonthDay::parse),
          entry(ZoneId.class, ZoneId::of),
          entry(ZoneOffset.class, ZoneOffset::of));

  private TextValues() {}

  static boolean supports(Class<?> type) {
    return type.isEnum() || PARSERS.containsKey(type);
  }

  @SuppressWarnings("JavaUtilDate") // java.sql.Date has no toInstant
  static String write(Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    if (value instanceof Locale locale) {
      return locale.toLanguageTag();
    }
    if (value instanceof Date date) {
      return Instant.ofEpochMilli(date.getTime()).toString();
    }
    return value instanceof Number ? number(value.toString()) : value.toString();
  }

  static Object read(String text, Class<?> type) {
    var parser = PARSERS.get(type);
    if (parser == null) {
      return Arrays.stream(type.getEnumConstants())
          .filter(constant -> ((Enum<?>) constant).name().equals(text))
          .findFirst()
          .orElseThrow(() -> new UnreadableException("unknown enum constant"));
    }
    try {
      return parser.apply(text);
    } catch (RuntimeException _) {
      // The cause is left out, because it quotes the value, which must stay out of the log.
      throw new UnreadableException("a value is not a valid " + type.getSimpleName());
    }
  }

  private static String number(String text) {
    if (text.length() > LONGEST_NUMBER) {
      throw new IllegalArgumentException(
          "a number has %s characters; at most %s are allowed"
              .formatted(text.length(), LONGEST_NUMBER));
    }
    return text;
  }

  private static Character character(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException("not one character");
    }
    return text.charAt(0);
  }
}
