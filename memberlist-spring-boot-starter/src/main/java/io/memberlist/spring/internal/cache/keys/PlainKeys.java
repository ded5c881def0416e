package io.memberlist.spring.internal.cache.keys;

import io.memberlist.cluster.internal.eviction.KeyText;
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
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Encodes and decodes simple keys, such as strings, numbers and dates. The kind names are part of
 * the wire format.
 */
@SuppressWarnings("JavaUtilDate")
public final class PlainKeys {

  private record Kind<T>(
      String name, Class<T> type, Function<String, T> reader, Function<T, String> writer) {

    Kind(String name, Class<T> type, Function<String, T> reader) {
      this(name, type, reader, String::valueOf);
    }

    KeyText write(Object key) {
      return new KeyText(name, writer.apply(type.cast(key)));
    }
  }

  private static final List<Kind<?>> KINDS =
      new ArrayList<>(
          List.of(
              new Kind<>("text", String.class, text -> text),
              new Kind<>("long", Long.class, Long::valueOf),
              new Kind<>("int", Integer.class, Integer::valueOf),
              new Kind<>("uuid", UUID.class, UUID::fromString),
              new Kind<>("char", Character.class, text -> text.charAt(0)),
              new Kind<>("boolean", Boolean.class, Boolean::valueOf),
              new Kind<>("byte", Byte.class, Byte::valueOf),
              new Kind<>("short", Short.class, Short::valueOf),
              new Kind<>("float", Float.class, Float::valueOf),
              new Kind<>("double", Double.class, Double::valueOf),
              new Kind<>("integer", BigInteger.class, BigInteger::new),
              new Kind<>("decimal", BigDecimal.class, BigDecimal::new),
              new Kind<>("instant", Instant.class, Instant::parse),
              new Kind<>("date", LocalDate.class, LocalDate::parse),
              new Kind<>("time", LocalTime.class, LocalTime::parse),
              new Kind<>("date-time", LocalDateTime.class, LocalDateTime::parse),
              new Kind<>("offset-time", OffsetTime.class, OffsetTime::parse),
              new Kind<>("offset-date-time", OffsetDateTime.class, OffsetDateTime::parse),
              new Kind<>("zoned-date-time", ZonedDateTime.class, ZonedDateTime::parse),
              new Kind<>("year", Year.class, text -> Year.of(Integer.parseInt(text))),
              new Kind<>("year-month", YearMonth.class, YearMonth::parse),
              new Kind<>("month-day", MonthDay.class, MonthDay::parse),
              new Kind<>("duration", Duration.class, Duration::parse),
              new Kind<>("period", Period.class, Period::parse),
              new Kind<>("zone", ZoneId.class, ZoneId::of),
              new Kind<>("locale", Locale.class, Locale::forLanguageTag, Locale::toLanguageTag),
              new Kind<>("currency", Currency.class, Currency::getInstance),
              new Kind<>("uri", URI.class, URI::create)));

  static {
    if (ClassUtils.isPresent("java.sql.Timestamp", null)) {
      KINDS.addAll(Sql.KINDS);
    }
    // Date is last, because the SQL types extend it.
    KINDS.add(date("millis", Date.class, Date::new));
  }

  private static final Map<String, Kind<?>> BY_NAME =
      KINDS.stream().collect(Collectors.toMap(Kind::name, kind -> kind));

  private static final ClassValue<Integer> INDEX =
      new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
          return IntStream.range(0, KINDS.size())
              .filter(i -> KINDS.get(i).type.isAssignableFrom(type))
              .findFirst()
              .orElse(-1);
        }
      };

  private PlainKeys() {}

  private static <T extends Date> Kind<T> date(String name, Class<T> type, Function<Long, T> of) {
    return new Kind<>(
        name, type, text -> of.apply(Long.valueOf(text)), date -> Long.toString(date.getTime()));
  }

  /** Encodes a key, or returns null if its type is not in {@code KINDS}. */
  public static @Nullable KeyText write(Object key) {
    // An index, because a kind would let a class of the JDK keep this class loader alive.
    int index = INDEX.get(key.getClass());
    return index < 0 ? null : KINDS.get(index).write(key);
  }

  /**
   * Decodes a key. Throws a {@code RuntimeException} if the kind is unknown or the text is
   * malformed.
   */
  public static Object read(KeyText key) {
    var kind = BY_NAME.get(key.kind());
    if (kind == null) {
      throw new IllegalArgumentException("unknown kind of key");
    }
    return kind.reader.apply(key.text());
  }

  /** The {@code java.sql} key types, kept separate because a jlink runtime may lack them. */
  private static final class Sql {
    static final List<Kind<?>> KINDS =
        List.of(
            date("sql-date", java.sql.Date.class, java.sql.Date::new),
            date("sql-time", java.sql.Time.class, java.sql.Time::new),
            new Kind<>(
                "sql-timestamp",
                java.sql.Timestamp.class,
                text -> java.sql.Timestamp.from(Instant.parse(text)),
                timestamp -> timestamp.toInstant().toString()));
  }
}
