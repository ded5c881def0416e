package io.memberlist.twins;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.twins.runner.Allowed;
import io.memberlist.twins.runner.Journal;
import io.memberlist.twins.runner.Program;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Programs that publish events or ask each other, with default and customized mappers. */
@Tag("long")
class EventTwinsTest {

  /** Publishes what a user's action has caused, and journals each event that it gets. */
  static class Desk {
    @Autowired ClusterEventPublisher publisher;
    @Autowired Journal journal;

    @EventListener
    void heard(News event) {
      journal.heard(event);
    }
  }

  interface News {}

  private static Program<Desk> publishing(IntFunction<News> event, Class<?>... configurations) {
    return Program.of(Desk.class, configurations)
        .act((desk, round) -> desk.publisher.publish(event.apply(round)));
  }

  @ClusterEvent("price-changed")
  record PriceChanged(
      String sku, BigDecimal newPrice, Instant at, List<String> shops, Optional<String> note)
      implements News {

    static PriceChanged of(int round) {
      var at = Instant.ofEpochSecond(round, round * 1001L);
      var note = Optional.of("R&D <ü>").filter(_ -> round % 2 == 0);
      return new PriceChanged(
          "tea",
          BigDecimal.valueOf(round * 10L, 2),
          at,
          Collections.nCopies(round % 3, "north"),
          note);
    }
  }

  @Test
  void aRecordWithTheDefaultMapper() {
    publishing(PriceChanged::of).compare();
  }

  @Test
  void aRecordWithSpringBootsJacksonProperties() {
    publishing(PriceChanged::of)
        .set("spring.jackson.property-naming-strategy=KEBAB_CASE")
        .set("spring.jackson.default-property-inclusion=non_empty")
        .set("spring.jackson.serialization.wrap-root-value=true")
        .compare();
  }

  @ClusterEvent("customer-saved")
  record CustomerSaved(@JsonSerialize(using = Mask.class) String phone) implements News {}

  static class Mask extends ValueSerializer<String> {
    @Override
    public void serialize(String phone, JsonGenerator json, SerializationContext context) {
      json.writeString("***" + phone.substring(phone.length() - 2));
    }
  }

  @Test
  void aTextThatPagesMask() {
    publishing(round -> new CustomerSaved("0211555" + round)).compare();
  }

  @ClusterEvent("message-changed")
  static class MessageChanged implements News {
    private int id;
    private boolean isRead;

    public int getId() {
      return id;
    }

    public boolean isRead() {
      return isRead;
    }

    @Override
    public String toString() {
      return id + " read: " + isRead;
    }
  }

  @Test
  void aFlagWithLomboksGetter() {
    publishing(
            round -> {
              var event = new MessageChanged();
              event.id = round;
              event.isRead = round % 2 == 0;
              return event;
            })
        .compare();
  }

  @ClusterEvent("invoiced")
  record Invoiced(@JsonSerialize(using = Cents.class) BigDecimal amount) implements News {}

  static class Cents extends ValueSerializer<BigDecimal> {
    @Override
    public void serialize(BigDecimal amount, JsonGenerator json, SerializationContext context) {
      json.writeNumber(amount.setScale(2, RoundingMode.HALF_UP));
    }
  }

  @Test
  void anAmountThatPagesRound() {
    publishing(round -> new Invoiced(BigDecimal.valueOf(1999, 1 + round))).compare();
  }

  /** A library's class, which only the application's module can read. */
  static final class Money {
    private final long cents;

    private Money(long dollars, long cents) {
      this.cents = 100 * dollars + cents;
    }

    @Override
    public String toString() {
      return cents + " cents";
    }
  }

  static class MoneyInJson {
    @Bean
    JacksonModule money() {
      return new SimpleModule("money")
          .addSerializer(Money.class, ToStringSerializer.instance)
          .addDeserializer(
              Money.class,
              new ValueDeserializer<>() {
                @Override
                public Money deserialize(JsonParser json, DeserializationContext context) {
                  return new Money(0, Long.parseLong(json.getString().split(" ")[0]));
                }
              });
    }
  }

  static class EscapingInJson {
    @Bean
    JacksonModule escaping() {
      return new SimpleModule("escaping")
          .addSerializer(
              String.class,
              new ValueSerializer<>() {
                @Override
                public void serialize(
                    String text, JsonGenerator json, SerializationContext context) {
                  json.writeString(HtmlUtils.htmlEscape(text));
                }
              });
    }
  }

  @ClusterEvent("budgeted")
  record Budgeted(Money totalAmount, Map<String, Object> costCentre) implements News {
    static Budgeted of(int round) {
      return new Budgeted(new Money(0, round), Map.of("name", "R&D"));
    }
  }

  @Test
  void aClassOfTheApplicationsModuleBesideEscapedTexts() {
    publishing(Budgeted::of, MoneyInJson.class, EscapingInJson.class).compare();
  }

  @ClusterEvent("signed-up")
  record SignedUp(
      String name,
      @JsonIgnore String password,
      @JsonSerialize(using = NullSerializer.class) String token)
      implements News {}

  @Test
  void fieldsThatAnnotationsHide() {
    publishing(round -> new SignedUp("user" + round, "swordfish", "swordfish"))
        .othersHear(Allowed.HIDDEN_FIELDS_STAY_AT_HOME, news -> news.replace("swordfish", "null"))
        .compare();
  }

  @ClusterEvent("logged-in")
  record LoggedIn(String name, String password) implements News {}

  @JsonIgnoreProperties("password")
  interface WithoutPassword {}

  static class MixIns {
    @Bean
    JsonMapperBuilderCustomizer withoutPassword() {
      return mapper -> mapper.addMixIn(LoggedIn.class, WithoutPassword.class);
    }
  }

  @Test
  void aFieldThatAMixInHides() {
    publishing(round -> new LoggedIn("user" + round, "swordfish"), MixIns.class)
        .othersHear(Allowed.HIDDEN_FIELDS_STAY_AT_HOME, news -> news.replace("swordfish", "null"))
        .compare();
  }

  static class Reloader extends Desk {
    @EventListener(ClusterEventsMissedEvent.class)
    void missed() {
      journal.heard("events were missed");
    }
  }

  @Test
  void aListenerOfMissedEvents() {
    Program.of(Reloader.class)
        .act((desk, round) -> desk.publisher.publish(PriceChanged.of(round)))
        .compare();
  }

  @ClusterRequest("quote")
  record Quote(int itemCount, LocalDate deliveryDay) implements Question<Invoiced> {}

  static class Quotes {
    @Autowired ClusterRequests requests;
    @Autowired Journal journal;

    void ask(int items) {
      var quote = new Quote(items, LocalDate.EPOCH.plusDays(items));
      var answers = requests.withTimeout(Duration.ofSeconds(60)).askAll(quote).join();
      journal.did(answers.isComplete() + " " + Set.copyOf(answers.values().values()));
    }

    @ClusterRequestHandler
    Invoiced answer(Quote quote) {
      journal.heard(quote);
      return new Invoiced(BigDecimal.valueOf(1234L * quote.itemCount(), 3));
    }
  }

  @Test
  void aRequestWhoseAnswerPagesRound() {
    Program.of(Quotes.class)
        .set("spring.jackson.property-naming-strategy=SNAKE_CASE")
        .act(Quotes::ask)
        .compare();
  }
}
