package io.memberlist.spring.internal.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.events.ClusterEventTypes;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.test.AotBuild;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/** Cluster events in an application that is built ahead of time. */
@Tag("boot")
class EventTypesAotTest {

  private static final String PACKAGES =
      "memberlist.cluster-events.base-packages=" + EventTypesAotTest.class.getPackageName();

  private static AotBuild built;

  @BeforeAll
  static void build(@TempDir Path folder) {
    built =
        AotBuild.of(
            folder, List.of(PACKAGES, "memberlist.cache-eviction.enabled=true"), Application.class);
  }

  record Amount(BigDecimal value) {}

  enum Colour {
    RED
  }

  @ClusterEvent("price-in-image")
  record PriceChanged(String sku, Amount price, List<Colour> colours) {}

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    MemberlistAutoConfiguration.class,
    MemberlistClusterEventsAutoConfiguration.class,
    MemberlistCacheEvictionAutoConfiguration.class
  })
  static class Application {}

  @ClusterEvent("chosen")
  record Chosen() {}

  /** The application as it starts, where nothing could be found any more. */
  public static final class Start {

    private Start() {}

    /** Names of the classes of its events. */
    public static List<String> types(
        ApplicationContextInitializer<GenericApplicationContext> built) {
      try (var context = new GenericApplicationContext()) {
        TestPropertyValues.of(
                "memberlist.auto-startup=false",
                "memberlist.cluster-events.base-packages=org.example.nothing")
            .applyTo(context.getEnvironment());
        built.initialize(context);
        context.refresh();
        return context.getBean(ClusterEventTypes.class).all().stream().map(Class::getName).toList();
      }
    }
  }

  @Test
  void typesAreFoundWhenTheApplicationIsBuilt() throws Exception {
    assertThat(built.<List<String>>run(Start.class, "types"))
        .containsExactlyInAnyOrder(PriceChanged.class.getName(), Chosen.class.getName());
  }

  @Test
  void eventsAreWrittenAndReadByReflection() throws Exception {
    var hints = built.hints();
    var reflection = RuntimeHintsPredicates.reflection();
    var constructor = PriceChanged.class.getDeclaredConstructors()[0];

    assertThat(reflection.onConstructorInvocation(constructor)).accepts(hints);
    assertThat(reflection.onMethodInvocation(PriceChanged.class, "sku")).accepts(hints);
    assertThat(reflection.onMethodInvocation(Amount.class, "value")).accepts(hints);
    assertThat(reflection.onType(Colour.class)).accepts(hints);
  }

  /** An inner class, which no scan finds. */
  @ClusterEvent("chosen")
  final class Namesake {}

  static class Listening {
    @EventListener({Chosen.class, Namesake.class})
    void on() {}
  }

  @Test
  void twoTypesWithOneNameFailTheBuild(@TempDir Path folder) {
    assertThatThrownBy(
            () -> AotBuild.of(folder, List.of(PACKAGES), Application.class, Listening.class))
        .hasStackTraceContaining("'chosen' is declared twice");
  }
}
