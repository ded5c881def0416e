package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Date;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The publisher is told of values that the other instances get in another class. */
@ExtendWith(OutputCaptureExtension.class)
class ReadBackCheckTest {

  @ClusterEvent("loose")
  record Loose(Object key) {}

  @ClusterEvent("generic")
  record Generic<T>(T id) {}

  @ClusterEvent("nesting")
  record Nesting(List<Loose> list, Optional<Loose> optional, Object[] array, Set<Object> set) {}

  @ClusterEvent("mapped")
  record Mapped(Map<Object, Object> values) {}

  @ClusterEvent("partial")
  record Partial(Object key, @JsonIgnore String secret) {}

  public static class Animal {
    public String name = "Rex";
  }

  public static class Dog extends Animal {}

  @ClusterEvent("adopted")
  record Adopted(Animal animal) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Circle.class))
  interface Shape {}

  record Circle(long radius) implements Shape {}

  @ClusterEvent("declared")
  record Declared(
      Generic<Long> generic,
      Map<UUID, BigDecimal> prices,
      Collection<Long> ids,
      Map<String, Collection<DayOfWeek>> days,
      Set<List<Long>> pairs,
      Set<ZonedDateTime> times,
      Date date,
      Shape shape) {}

  @ClusterEvent("tree")
  record Tree(JsonNode tree) {}

  public static class Cat extends Animal {
    public int lives = 9;
  }

  static Stream<Arguments> refused() {
    var loose = new Loose(1L);
    var none = new Object[0];
    return Stream.of(
        arguments(loose, "Integer instead of Long in Loose.key"),
        arguments(new Loose(0L), "Integer instead of Long in Loose.key"),
        arguments(new Loose(new UUID(1, 2)), "String instead of UUID in Loose.key"),
        arguments(new Loose(Instant.EPOCH), "instead of Instant in Loose.key"),
        arguments(new Generic<>(DayOfWeek.MONDAY), "String instead of DayOfWeek in Generic.id"),
        arguments(new Partial(1L, "secret"), "Integer instead of Long in Partial.key"),
        arguments(new Adopted(new Cat()), "Animal instead of Cat in Adopted.animal"),
        arguments(
            new Nesting(List.of(new Loose("a"), loose), Optional.empty(), none, Set.of()),
            "Long in Loose.key"),
        arguments(new Nesting(List.of(), Optional.of(loose), none, Set.of()), "Long in Loose.key"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void aValueThatIsCertainToChangeIsRefused(Object event, String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> publish(event))
        .withMessageContaining(text)
        .withMessageContaining("declare the field with the class");
  }

  @Test
  void itIsRefusedAfterAnyNumberOfSoundEvents() {
    var events =
        Stream.concat(Stream.generate(() -> new Loose("a")).limit(40), Stream.of(new Loose(1L)));

    assertThatIllegalArgumentException().isThrownBy(() -> publish(events.toArray()));
  }

  static Stream<Arguments> changed() {
    var none = new Object[0];
    return Stream.of(
        arguments(new Loose(new Circle(1)), "LinkedHashMap instead of Circle in Loose.key"),
        arguments(new Loose(Set.of("a")), "a List instead of a Set in Loose.key"),
        arguments(new Loose(List.of("a", 1L)), "Integer instead of Long in Loose.key"),
        arguments(new Adopted(new Dog()), "Animal instead of Dog in Adopted.animal"),
        arguments(
            new Mapped(Map.of("sku", "a", "price", new BigDecimal("19.90"))),
            "Double instead of BigDecimal in Mapped.values"),
        arguments(new Mapped(Map.of(1L, "a", 2L, "b")), "String instead of Long in Mapped.values"),
        arguments(
            new Nesting(List.of(), Optional.empty(), new Object[] {"a", 1L}, Set.of()),
            "Long in Nesting.array"),
        arguments(
            new Nesting(List.of(), Optional.empty(), none, Set.of("a", 1L)),
            "Integer instead of Long in Nesting.set"));
  }

  @ParameterizedTest
  @MethodSource("changed")
  void oneWarningNamesTheFieldAndTheRemedy(Object event, String text, CapturedOutput output) {
    publish(event, event);

    assertThat(warnings(output))
        .singleElement()
        .asString()
        .contains(event.getClass().getName(), text, "declare the field with the class")
        .doesNotContain("Make it a record");
  }

  @ClusterEvent("forgetful")
  public static class Forgetful {
    public String name = "ada";
    String token;
  }

  /** The advice must not be {@code transient}, because Jackson sends such a field by its getter. */
  @Test
  void aLostFieldThatShouldStayLocalIsToldToUseJsonIgnore(CapturedOutput output) {
    var event = new Forgetful();
    event.token = "secret";

    publish(event);

    assertThat(warnings(output))
        .singleElement()
        .asString()
        .contains("no value for Forgetful.token", "@JsonIgnore")
        .doesNotContain("transient");
  }

  @Test
  void valuesThatArriveAlikeAreNoReasonToWarn(CapturedOutput output) {
    var time = ZonedDateTime.parse("2026-03-01T10:15:04+01:00[Europe/Paris]");

    publish(
        new Loose("a"),
        new Loose(1),
        new Loose(Long.MAX_VALUE),
        new Loose(List.of("a", true, List.of(0.5))),
        new Mapped(new TreeMap<>(Map.of("b", Map.of("c", 1), "a", "text"))),
        new Partial("a", "secret"),
        new Adopted(new Animal()),
        new Declared(
            new Generic<>(1L),
            Map.of(new UUID(1, 2), BigDecimal.ONE, new UUID(3, 4), BigDecimal.TEN),
            Set.of(1L, 2L),
            Map.of("open", EnumSet.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)),
            Set.of(List.of(1L), List.of(2L, 3L)),
            Set.of(time, time.plusDays(1)),
            Timestamp.from(time.toInstant()),
            new Circle(1)));

    assertThat(warnings(output)).isEmpty();
  }

  // Only Spring 7 uses the Jackson that has this class of trees.
  @Test
  void aTreeIsNoReasonToWarn(CapturedOutput output) {
    publish(new Tree(JsonNodeFactory.instance.objectNode().put("id", 1L)));

    assertThat(warnings(output)).isEmpty();
  }

  static void publish(Object... events) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistClusterEventsAutoConfiguration.class))
        .withPropertyValues("memberlist.standalone=true")
        .run(context ->
            Stream.of(events).forEach(context.getBean(ClusterEventPublisher.class)::publish));
  }

  static List<String> warnings(CapturedOutput output) {
    return output
        .getOut()
        .lines()
        .filter(line -> line.contains("cannot read cluster event"))
        .toList();
  }
}
