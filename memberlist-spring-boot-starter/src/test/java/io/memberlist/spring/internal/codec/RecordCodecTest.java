package io.memberlist.spring.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCodecTest {

  private final RecordClusterEventCodec codec = new RecordClusterEventCodec();

  enum Colour {
    RED,
    BLUE
  }

  record Inner(int number, long big, boolean flag) {}

  record Everything(
      String text,
      Colour colour,
      double fraction,
      Inner inner,
      List<Inner> list,
      Map<String, Integer> map,
      String missing) {}

  record Older(String text, Colour colour) {}

  record Recursive(List<Recursive> children) {}

  record Anything(Object value) {}

  record Amount(BigDecimal value) {}

  record Count(int value) {}

  record Card(long value) {}

  record Fraction(double value) {}

  record Label(String value) {}

  record Rows(int[] numbers, String[] texts) {}

  record Values(
      BigDecimal price,
      BigInteger large,
      char letter,
      UUID id,
      URI link,
      Locale locale,
      Currency currency,
      Date date,
      Instant instant,
      Duration duration,
      LocalDate day,
      ZonedDateTime zoned,
      ZoneId zone,
      Set<Colour> set,
      Map<UUID, Optional<Long>> byId,
      Map<Long, Colour> byNumber,
      Optional<String> absent) {}

  private static final Everything EVENT =
      new Everything(
          "grüße",
          Colour.BLUE,
          1.5,
          new Inner(-1, Long.MAX_VALUE, true),
          List.of(new Inner(1, 2, false), new Inner(3, 4, true)),
          Map.of("a", 1),
          null);

  @Test
  void recordsComeBackAsTheyWere() {
    assertThat(codec.supports(Everything.class)).isTrue();
    assertThat(codec.read(codec.write(EVENT), Everything.class)).isEqualTo(EVENT);
  }

  @Test
  void theUsualValueTypesComeBackAsTheyWere() {
    var id = new UUID(1, 2);
    var values =
        new Values(
            new BigDecimal("9.950"),
            BigInteger.TEN.pow(30),
            'ü',
            id,
            URI.create("urn:sku:1"),
            Locale.CANADA_FRENCH,
            Currency.getInstance("EUR"),
            Date.from(Instant.ofEpochMilli(1)),
            Instant.ofEpochSecond(1, 2),
            Duration.ofNanos(-3),
            LocalDate.of(2024, 2, 29),
            ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]"),
            ZoneId.of("Europe/Berlin"),
            Set.of(Colour.RED),
            Map.of(id, Optional.of(5L)),
            Map.of(7L, Colour.BLUE),
            Optional.empty());
    var rows = new Rows(new int[] {1, 2}, new String[] {"a", null});

    assertThat(List.of(Values.class, Rows.class)).allMatch(codec::supports);
    assertThat(codec.read(codec.write(values), Values.class)).isEqualTo(values);
    assertThat(codec.read(codec.write(rows), Rows.class))
        .usingRecursiveComparison()
        .isEqualTo(rows);
    assertThat(codec.read(codec.write(new Count(1)), Values.class).absent()).isEmpty();
  }

  @Test
  void aFieldMayBeWidenedButNeverLosesItsFraction() {
    var five = codec.write(new Count(5));

    assertThat(codec.read(five, Fraction.class).value()).isEqualTo(5.0);
    assertThat(codec.read(five, Amount.class).value()).isEqualTo("5");
    assertThat(codec.read(five, Label.class).value()).isEqualTo("5");
    assertThatThrownBy(() -> codec.read(codec.write(new Fraction(5.75)), Count.class))
        .isInstanceOf(RuntimeException.class);
  }

  @Test
  void aNumberThatDoesNotFitIsRefusedWithoutItsValue() {
    assertThatThrownBy(() -> codec.read(codec.write(new Card(4111111111111111L)), Count.class))
        .hasMessage("a value is not a valid Integer")
        .hasNoCause();
  }

  @Test
  void aNumberThatWouldTakeLongToParseIsRefusedOnBothSides() {
    var digits = "7".repeat(1001);

    assertThatThrownBy(() -> codec.write(new Amount(new BigDecimal(digits))))
        .hasMessageContaining("at most 1000");
    assertThatThrownBy(() -> codec.read(codec.write(new Label(digits)), Amount.class))
        .hasMessage("a value is not a valid BigDecimal");
  }

  @Test
  void fieldsMayBeAddedLater() {
    assertThat(codec.read(codec.write(EVENT), Older.class))
        .isEqualTo(new Older("grüße", Colour.BLUE));
    assertThat(codec.read(codec.write(new Older("a", Colour.RED)), Everything.class).inner())
        .isNull();
  }

  /** Each announces so many values that their number does not fit into an int. */
  @ParameterizedTest
  @ValueSource(strings = {"df40000000", "df7fffffff", "91df40000000", "93dd7fffffff"})
  void anUnknownFieldThatIsShorterThanItSaysIsRefused(String container) {
    assertThatThrownBy(() -> codec.read(withUnknownField(container), Count.class))
        .isInstanceOf(RuntimeException.class);
  }

  @Test
  void anUnknownFieldIsSkippedHoweverDeepItIs() {
    var nested = "9181a161".repeat(50_000) + "80"; // [{"a": [{"a": ... {}}]}]

    assertThat(codec.read(withUnknownField(nested), Count.class)).isEqualTo(new Count(7));
  }

  /** Returns the body {@code {"x": field, "value": 7}}. */
  private static byte[] withUnknownField(String field) {
    return HexFormat.of().parseHex("82a178" + field + "a576616c756507");
  }

  @Test
  void otherTypesAreLeftToOtherCodecs() {
    assertThat(codec.supports(Recursive.class)).isFalse();
    assertThat(codec.supports(Anything.class)).isFalse();
    assertThat(codec.supports(String.class)).isFalse();
  }

  @Test
  void garbageIsRefused() {
    for (var garbage :
        List.of(
            new byte[] {},
            new byte[] {(byte) 0xc0},
            new byte[] {(byte) 0xdf, -1, -1, -1, -1},
            new byte[] {1, 2, 3})) {
      assertThatThrownBy(() -> codec.read(garbage, Older.class))
          .isInstanceOf(RuntimeException.class);
    }
  }
}
