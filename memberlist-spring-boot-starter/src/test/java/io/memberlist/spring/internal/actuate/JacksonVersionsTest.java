package io.memberlist.spring.internal.actuate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.codec.JsonClusterEventCodec;
import io.memberlist.spring.internal.codec.PayloadReader;
import io.memberlist.spring.internal.codec.PayloadWriter;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.json.Jackson3Mapping;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ResolvableType;

/** Jackson 2, as Spring Boot 3.5 configures it, and Jackson 3 read each other's events. */
class JacksonVersionsTest {

  private static final Instant NOW = Instant.parse("2026-03-01T10:15:04.120000007Z");
  private static final JsonClusterEventCodec THREE =
      new JsonClusterEventCodec(Jackson3Mapping::standard, new DefaultListableBeanFactory());

  private static final List<JsonClusterEventCodec> TWO = new ArrayList<>();

  @BeforeAll
  static void startOnSpringBoot3() {
    assumeTrue(SpringBootVersion.getVersion().startsWith("3."), "only Spring Boot 3 has Jackson 2");
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    JacksonAutoConfiguration.class,
                    MemberlistAutoConfiguration.class,
                    MemberlistClusterEventsAutoConfiguration.class))
            .withPropertyValues("memberlist.auto-startup=false");
    var peculiar =
        runner.withPropertyValues(
            "spring.jackson.property-naming-strategy=SNAKE_CASE",
            "spring.jackson.serialization.write-dates-as-timestamps=true");
    for (var each : List.of(runner, peculiar)) {
      each.run(context -> {
        var codec = context.getBeanProvider(ClusterEventCodec.class).orderedStream().findFirst();
        assertThat(codec).get().isExactlyInstanceOf(JsonClusterEventCodec.class);
        var unused = codec.get().write(new Nothing()); // takes the mapper from the open context
        TWO.add((JsonClusterEventCodec) codec.get());
      });
    }
  }

  enum Size {
    LARGE;

    @Override
    public String toString() {
      return "large";
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  interface Payment {}

  record Card(@JsonProperty("no") String lastDigits) implements Payment {}

  record Nothing() {}

  record Values(String stockUnit, long big, BigDecimal price, UUID id, URI link, byte[] bytes) {}

  record Times(
      Instant at,
      LocalDate day,
      LocalDateTime local,
      OffsetDateTime offset,
      ZonedDateTime zoned,
      Duration took,
      Period period,
      YearMonth billed,
      Date legacy) {}

  record Calendars(Month month, DayOfWeek day, Year year, ZoneId zone, Locale locale) {}

  record Shapes(
      Size size, Optional<String> note, Map<Size, List<Integer>> counts, Payment paidBy) {}

  static final class Immutable {
    private final String firstName;
    private final int age;

    public Immutable(String firstName, int age) {
      this.firstName = firstName;
      this.age = age;
    }

    public String getFirstName() {
      return firstName;
    }

    public int getAge() {
      return age;
    }
  }

  static Stream<Object> events() {
    var utc = NOW.atOffset(ZoneOffset.UTC);
    return Stream.of(
        new Nothing(),
        new Values(
            "é-1",
            Long.MAX_VALUE,
            new BigDecimal("4.20"),
            new UUID(1, 2),
            URI.create("a:b"),
            new byte[] {1, -1}),
        new Times(
            NOW,
            utc.toLocalDate(),
            utc.toLocalDateTime(),
            NOW.atOffset(ZoneOffset.ofHours(2)),
            NOW.atZone(ZoneId.of("Europe/Oslo")),
            Duration.ofNanos(1_500_000_001),
            Period.ofDays(3),
            YearMonth.of(2026, 3),
            new Date(NOW.toEpochMilli())),
        new Calendars(
            Month.MARCH,
            DayOfWeek.MONDAY,
            Year.of(2026),
            ZoneId.of("Europe/Oslo"),
            Locale.CANADA_FRENCH),
        new Shapes(Size.LARGE, Optional.of("n"), Map.of(Size.LARGE, List.of(1)), new Card("42")),
        new Immutable("Ada", 36));
  }

  @ParameterizedTest
  @MethodSource("events")
  void anEventArrivesUnchangedInBothDirections(Object event) {
    for (var two : TWO) {
      assertThat(send(event, two, THREE)).as("2 to 3").usingRecursiveComparison().isEqualTo(event);
      assertThat(send(event, THREE, two)).as("3 to 2").usingRecursiveComparison().isEqualTo(event);
    }
  }

  private static Object send(Object event, JsonClusterEventCodec from, JsonClusterEventCodec to) {
    var payload = PayloadWriter.of("event", event.getClass(), List.of(from)).write(event, 10_000);
    assertThat(payload.common()).isTrue();
    return new PayloadReader(ResolvableType.forInstance(event), List.of(to)).read(payload);
  }

  @Test
  void aFailureDoesNotQuoteTheEvent() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TWO.get(0).read("{\"big\":\"secret\"}".getBytes(UTF_8), Values.class))
        .withMessageContaining("big")
        .withMessageNotContaining("secret")
        .withNoCause();
  }
}
