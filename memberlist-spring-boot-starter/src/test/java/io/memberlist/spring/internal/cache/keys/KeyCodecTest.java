package io.memberlist.spring.internal.cache.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.cluster.internal.eviction.KeyText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.objenesis.ObjenesisStd;

class KeyCodecTest {

  private enum Size {
    SMALL,
    LARGE {}
  }

  private record Item(String sku, int count, Size size) {}

  private record Order(List<Item> items, LocalDate day, Object extra) {}

  private record Prefixed(String text) {
    Prefixed {
      text = "tenant:" + text;
    }
  }

  private record Unregistered(Size size) {}

  private record Bytes(byte[] value) {}

  private record Filter(EnumSet<Size> sizes, SortedSet<String> tags, TreeMap<String, Long> most) {}

  static Stream<Object> usualKeys() {
    var item = new Item("a:1:b", 2, Size.LARGE);
    return Stream.of(
        "text",
        "x".repeat(2000),
        ' ',
        true,
        (byte) 1,
        (short) 2,
        3,
        4L,
        1.5f,
        Double.NaN,
        BigInteger.TEN,
        new BigDecimal("1.50"),
        new UUID(1, 2),
        Instant.ofEpochSecond(1, 2),
        LocalDate.of(2026, 2, 28),
        LocalDateTime.of(2026, 2, 28, 0, 0),
        OffsetDateTime.parse("2026-02-28T10:15+01:00"),
        ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"),
        YearMonth.of(2026, 2),
        Duration.ofMillis(5),
        new Date(1234),
        new java.sql.Date(1234),
        Timestamp.from(Instant.ofEpochSecond(1, 2)),
        Locale.GERMANY,
        Currency.getInstance("EUR"),
        Size.SMALL,
        Size.LARGE,
        DayOfWeek.MONDAY,
        item,
        new Filter(
            EnumSet.of(Size.LARGE), new TreeSet<>(Set.of("a")), new TreeMap<>(Map.of("a", 1L))),
        // These are two enums of the same name.
        new SimpleKey(HttpStatus.OK, io.memberlist.spring.internal.cache.keys.HttpStatus.OK),
        List.of(),
        Arrays.asList(1, null, 1L),
        Set.of("a", "b"),
        Map.of("a", item),
        Optional.of(item),
        SimpleKey.EMPTY,
        new SimpleKey((Object) null),
        new SimpleKey("a", 1L, null, new long[] {1, 2}, new String[] {"b"}),
        new SimpleKey(new Order(List.of(item), LocalDate.EPOCH, null), Size.SMALL));
  }

  @ParameterizedTest
  @MethodSource("usualKeys")
  void theReceiverArrivesAtAnEqualKey(Object key) {
    var text = new KeyCodec().write(key);
    var receiver = new KeyCodec();
    receiver.learn(key);

    assertThat(receiver.read(text)).isEqualTo(key).hasSameHashCodeAs(key);
    assertThat(text.toString()).doesNotContain("KeyCodecTest", "java.");
  }

  @Test
  void theKindsThatMembersWithoutChannelsKnowKeepTheirForm() {
    var codec = new KeyCodec();

    assertThat(Stream.of("a", 1, 2L, new BigDecimal("1.50"), SimpleKey.EMPTY).map(codec::write))
        .containsExactly(
            new KeyText("text", "a"),
            new KeyText("int", "1"),
            new KeyText("long", "2"),
            new KeyText("decimal", "1.50"),
            new KeyText("none", ""));
  }

  @Test
  void aKeyThatWouldNotArriveEqualIsNotWritten() {
    var endless = new ArrayList<Object>();
    endless.add(endless);
    var codec = new KeyCodec();

    for (var key :
        List.of(
            new Object(),
            new SimpleKey("a", new Object()),
            new Prefixed("a"),
            new Bytes(new byte[1]),
            "x".repeat(20_000),
            endless)) {
      assertThat(codec.write(key)).isNull();
    }
  }

  /** As in a native image, reflection on this copy of the record throws an {@code Error}. */
  @Test
  void aRecordThatReflectionCannotTakeApartIsNeitherWrittenNorRead() throws Exception {
    var file = new ClassPathResource(Unregistered.class.getName().replace('.', '/') + ".class");
    var bytes = file.getContentAsByteArray();
    Class<?> type =
        new ClassLoader(null) {
          final Class<?> copy = defineClass(Unregistered.class.getName(), bytes, 0, bytes.length);
        }.copy;
    var key = new ObjenesisStd(false).newInstance(type);
    var fromJvm = new KeyCodec().write(new Unregistered(Size.SMALL));
    var codec = new KeyCodec();
    codec.learn(Size.SMALL);
    assertThatThrownBy(type::getRecordComponents).isInstanceOf(Error.class);

    codec.learn(key);

    assertThat(codec.write(key)).isNull();
    assertThat(codec.write(List.of("a", key))).isNull();
    assertThatThrownBy(() -> codec.read(fromJvm)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void onlyClassesOfLocalKeysAreCreated() {
    var text = new KeyCodec().write(new Item("a", 1, Size.SMALL));

    assertThatThrownBy(() -> new KeyCodec().read(text))
        .isInstanceOf(KeyCodec.UnknownTypeException.class);
    assertThatThrownBy(() -> new KeyCodec().read(new KeyText("java.io.File", "a")))
        .hasMessage("unknown kind of key");
  }

  @Test
  void malformedPartsAreRefused() {
    var deep = new KeyText("text", "a");
    for (int i = 0; i < 100; i++) {
      deep = KeyText.of("list", List.of(deep));
    }
    for (var text : List.of("text", "text:", "text:9:a", "text:-8:", ":::", deep.text())) {
      assertThatThrownBy(() -> new KeyCodec().read(new KeyText("list", text)))
          .isInstanceOf(RuntimeException.class);
    }
  }
}
