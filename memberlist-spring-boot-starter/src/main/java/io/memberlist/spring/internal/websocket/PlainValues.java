package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;

/**
 * Encodes header values so that they decode to equal values: scalars keep their class, and lists,
 * sets and maps their interface. Each is written as a type tag and its text or elements. A message
 * can never cause a class to be loaded by name.
 */
final class PlainValues {

  private record Scalar(Class<?> type, Function<String, Object> parser) {}

  private static final int MAX_DEPTH = 8;

  private static final int LIST = -1;
  private static final int SET = -2;
  private static final int MAP = -3;

  /** The supported scalar types. A type's index is its tag on the wire, so append new ones. */
  private static final List<Scalar> SCALARS =
      List.of(
          new Scalar(String.class, text -> text),
          new Scalar(Boolean.class, Boolean::valueOf),
          new Scalar(Integer.class, Integer::valueOf),
          new Scalar(Long.class, Long::valueOf),
          new Scalar(Double.class, Double::valueOf),
          new Scalar(Float.class, Float::valueOf),
          new Scalar(Short.class, Short::valueOf),
          new Scalar(Byte.class, Byte::valueOf),
          new Scalar(Character.class, text -> text.charAt(0)),
          new Scalar(BigDecimal.class, BigDecimal::new),
          new Scalar(BigInteger.class, BigInteger::new),
          new Scalar(UUID.class, UUID::fromString),
          new Scalar(byte[].class, Base64.getDecoder()::decode),
          new Scalar(Instant.class, Instant::parse),
          new Scalar(Duration.class, Duration::parse),
          new Scalar(LocalDate.class, LocalDate::parse),
          new Scalar(LocalTime.class, LocalTime::parse),
          new Scalar(LocalDateTime.class, LocalDateTime::parse),
          new Scalar(OffsetDateTime.class, OffsetDateTime::parse),
          new Scalar(ZonedDateTime.class, ZonedDateTime::parse));

  private static final List<?> TYPES = SCALARS.stream().map(Scalar::type).toList();

  private PlainValues() {}

  static boolean isPlain(@Nullable Object value) {
    return isPlain(value, MAX_DEPTH);
  }

  private static boolean isPlain(@Nullable Object value, int depth) {
    if (value == null || depth == 0) {
      return false;
    } else if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .allMatch(e -> isPlain(e.getKey(), depth - 1) && isPlain(e.getValue(), depth - 1));
    } else if (value instanceof List || value instanceof Set) {
      return ((Collection<?>) value).stream().allMatch(each -> isPlain(each, depth - 1));
    }
    return TYPES.contains(value.getClass()) && UTF_8.newEncoder().canEncode(value.toString());
  }

  /** Writes a value that {@link #isPlain is plain}. */
  static void write(Object value, MessagePacker out) throws IOException {
    switch (value) {
      case Map<?, ?> map -> {
        out.packInt(MAP).packMapHeader(map.size());
        for (var entry : map.entrySet()) {
          write(entry.getKey(), out);
          write(entry.getValue(), out);
        }
      }
      case Collection<?> elements -> {
        out.packInt(value instanceof Set ? SET : LIST).packArrayHeader(elements.size());
        for (var element : elements) {
          write(element, out);
        }
      }
      default -> {
        out.packInt(TYPES.indexOf(value.getClass()));
        out.packString(
            value instanceof byte[] bytes
                ? Base64.getEncoder().encodeToString(bytes)
                : value.toString());
      }
    }
  }

  static Object read(MessageUnpacker in) throws IOException {
    try {
      return read(in, MAX_DEPTH);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
      throw new IOException("a header has an unknown type or an invalid value", e);
    }
  }

  private static Object read(MessageUnpacker in, int depth) throws IOException {
    if (depth == 0) {
      throw new IOException("a header is nested too deeply");
    }
    int tag = in.unpackInt();
    if (tag == MAP) {
      var map = new LinkedHashMap<>();
      for (int left = in.unpackMapHeader(); left > 0; left--) {
        map.put(read(in, depth - 1), read(in, depth - 1));
      }
      return map;
    } else if (tag == LIST || tag == SET) {
      Collection<Object> elements = tag == SET ? new LinkedHashSet<>() : new ArrayList<>();
      for (int left = in.unpackArrayHeader(); left > 0; left--) {
        elements.add(read(in, depth - 1));
      }
      return elements;
    }
    return SCALARS.get(tag).parser().apply(in.unpackString());
  }
}
