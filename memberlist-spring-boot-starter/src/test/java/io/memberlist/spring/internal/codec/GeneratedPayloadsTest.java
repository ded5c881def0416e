package io.memberlist.spring.internal.codec;

import static io.memberlist.spring.internal.codec.Application.MAX_BYTES;
import static io.memberlist.spring.internal.codec.Application.SNAKE_CASE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import io.memberlist.spring.test.Mappers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What arrives equals what was sent, less the hidden fields, and no hidden value is in the bytes.
 * Jackson is that of the Spring Boot under test, so this covers version 2 on Spring Boot 3.5.
 */
@Tag("boot")
class GeneratedPayloadsTest {

  private static final int SEEDS = 200;
  private static final String SECRET = "SECRET";

  record Times(
      Instant at, OffsetDateTime withOffset, ZonedDateTime inZone, LocalDate day, Duration took) {}

  @JsonIgnoreProperties("resetCode")
  record Customer(
      String fullName,
      @JsonIgnore String pin,
      @JsonProperty(access = Access.WRITE_ONLY) String token,
      String passwordHash,
      String resetCode) {}

  record Line(BigDecimal unitPrice, long pieces, double weight, Optional<String> giftNote) {}

  record Order(
      UUID id,
      Times times,
      Customer customer,
      List<Line> lines,
      Set<DayOfWeek> deliveryDays,
      Map<String, Customer> contactsByRole,
      Map<LocalDate, List<BigDecimal>> paymentsByDay) {}

  @JsonIgnoreProperties({"passwordHash", "resetCode"})
  interface WithoutHash {}

  /** Makes the same values from the same seed, with or without the hidden ones. */
  private record Generator(Random random, boolean withSecrets, boolean hashIsSecret) {

    Order order() {
      var contacts = new HashMap<String, Customer>();
      some(this::customer).forEach(each -> contacts.put(text(), each));
      var payments = new HashMap<LocalDate, List<BigDecimal>>();
      some(this::times).forEach(each -> payments.put(each.day(), some(this::amount)));
      return new Order(
          new UUID(random.nextLong(), random.nextLong()),
          random.nextInt(8) == 0 ? null : times(),
          random.nextInt(4) == 0 ? null : customer(),
          some(this::line),
          new HashSet<>(some(() -> DayOfWeek.of(1 + random.nextInt(7)))),
          contacts,
          payments);
    }

    private Times times() {
      var at =
          Instant.ofEpochSecond(random.nextLong(4_000_000_000L), random.nextInt(1_000_000_000));
      var zones =
          List.of("Europe/Oslo", "Asia/Kathmandu", "America/St_Johns", "UTC", "Z", "+02:00");
      return new Times(
          at,
          at.atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57))),
          at.atZone(ZoneId.of(zones.get(random.nextInt(zones.size())))),
          LocalDate.ofEpochDay(random.nextInt(50_000)),
          Duration.ofNanos(random.nextLong()));
    }

    private Customer customer() {
      var name = text();
      var hash = hashIsSecret ? secret() : text();
      return new Customer(name, secret(), secret(), hash, secret());
    }

    private Line line() {
      var note = random.nextBoolean() ? Optional.of(text()) : Optional.<String>empty();
      return new Line(amount(), random.nextLong(), random.nextGaussian(), note);
    }

    private BigDecimal amount() {
      var digits = new BigInteger(random.nextInt(100), random);
      return new BigDecimal(random.nextBoolean() ? digits : digits.negate(), random.nextInt(12));
    }

    private String text() {
      var parts = List.of("a", "B", "_", "-", ".", " ", "\"", "\\", "\n", "ö", "茶", "🍵");
      return String.join("", some(() -> parts.get(random.nextInt(parts.size()))));
    }

    private String secret() {
      var secret = SECRET + random.nextInt();
      return withSecrets ? secret : null;
    }

    private <T> List<T> some(Supplier<T> each) {
      return Stream.generate(each).limit(random.nextInt(4)).toList();
    }
  }

  static Stream<Arguments> applications() {
    var usual = named("Spring Boot's mapper", Application.with());
    var snake = named("snake case", Application.with(SNAKE_CASE));
    var peculiar =
        named(
            "other settings",
            Application.with(
                "spring.jackson.property-naming-strategy=KEBAB_CASE",
                "spring.jackson.default-property-inclusion=non_empty",
                "spring.jackson.time-zone=Asia/Tokyo",
                "spring.jackson.serialization.indent-output=true"));
    var mixIn =
        named(
            "a mix-in",
            Application.withMappers(Mappers.withMixIn(Customer.class, WithoutHash.class)));
    var bare = named("no Jackson", Application.withoutJackson());
    return Stream.of(
        arguments(usual, snake, false),
        arguments(snake, usual, false),
        arguments(snake, peculiar, false),
        arguments(peculiar, snake, false),
        arguments(mixIn, snake, true),
        arguments(bare, bare, false));
  }

  @ParameterizedTest
  @MethodSource("applications")
  void aRecordAndAListArriveWithoutTheirHiddenFields(
      Application from, Application to, boolean hidesHash) {
    var records = from.writer(Order.class);
    var lists = from.listWriter(Order.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      var sent = new Generator(new Random(seed), true, hidesHash).order();
      var expected = new Generator(new Random(seed), false, hidesHash).order();

      var record = records.write(sent, MAX_BYTES);
      var list = lists.write(List.of(sent), MAX_BYTES);

      assertThat(record.body()).asString(ISO_8859_1).as("seed %d", seed).doesNotContain(SECRET);
      assertThat(list.body()).asString(ISO_8859_1).as("seed %d", seed).doesNotContain(SECRET);
      assertThat(to.read(record, Order.class)).as("seed %d", seed).isEqualTo(expected);
      assertThat(Application.withoutJackson().readList(list, Order.class))
          .as("seed %d", seed)
          .isEqualTo(List.of(expected));
    }
  }
}
