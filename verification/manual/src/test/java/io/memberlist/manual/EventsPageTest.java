package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import io.memberlist.Memberlist;
import io.memberlist.channel.Gap;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;

/** Runs the examples of the page about cluster events, without Jackson. */
@ExtendWith(OutputCaptureExtension.class)
class EventsPageTest {

  /** The page shows no listener for its orders. */
  private static final String PRINTER =
      """
      static class Printer {
        @EventListener
        void placed(OrderPlaced event) {
          System.out.println("heard " + event);
        }
      }
      """;

  private static URLClassLoader loader;

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    var snippets =
        Pages.blocks("java").stream()
            .filter(block -> block.page().equals("events.md"))
            .map(block -> block.text().replace("\nclass ", "\nstatic class "))
            .collect(Collectors.joining());
    assertThat(Javac.errors(List.of(SnippetsTest.source("Page", snippets + PRINTER)), folder))
        .isEmpty();
    loader = new URLClassLoader(new URL[] {folder.toUri().toURL()});
  }

  @AfterAll
  static void close() throws Exception {
    loader.close();
  }

  private static ApplicationContextRunner runner(String example) throws ClassNotFoundException {
    return new ApplicationContextRunner()
        .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml"))
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistClusterEventsAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.cluster-events.publish-locally=false")
        .withBean("example", loader.loadClass("Page$" + example));
  }

  @Test
  void aChangedPriceReachesAnotherInstance(CapturedOutput output) throws Exception {
    var runner = runner("PriceList");
    runner.run(a ->
        runner.run(b -> {
          Recipe.join(a, b);
          assertThat(a).doesNotHaveBean(ClusterEventCodec.class);

          invokeMethod(a.getBean("example"), "change", "tea", new BigDecimal("9.950"));

          awaitLine(output, "tea costs");
          assertThat(output).containsOnlyOnce("tea costs 9.950");
        }));
  }

  @Test
  void anOrderOfReactiveCodeReachesAnotherInstance(CapturedOutput output) throws Exception {
    var runner = runner("Orders").withBean(loader.loadClass("Page$Printer"));
    runner.run(a ->
        runner.run(b -> {
          Recipe.join(a, b);

          Mono<Void> placed = invokeMethod(a.getBean("example"), "place", Mono.just(7L));
          placed.block();

          awaitLine(output, "heard OrderPlaced[id=7]");
        }));
  }

  @Test
  void theImporterWaitsForRoomBeforeEachRow() throws Exception {
    var calls = new ArrayList<String>();
    var publisher =
        new ClusterEventPublisher() {
          @Override
          public boolean awaitRoom(Duration timeout) {
            calls.add("wait");
            return true;
          }

          @Override
          public String publish(Object event) {
            calls.add(event.toString());
            return "id";
          }
        };

    new ApplicationContextRunner()
        .withBean(ClusterEventPublisher.class, () -> publisher)
        .withBean("example", loader.loadClass("Page$Importer"))
        .run(context -> invokeMethod(context.getBean("example"), "announce", List.of(1L, 2L)));

    assertThat(calls).containsExactly("wait", "RowImported[id=1]", "wait", "RowImported[id=2]");
  }

  @Test
  void pricesAreReloadedAfterARestartOfTheNode(CapturedOutput output) throws Exception {
    var runner = runner("PriceReloader");
    runner.run(a ->
        runner.run(b -> {
          Recipe.join(a, b);

          b.getBean(Memberlist.class).shutdown();
          b.getBean(Memberlist.class).start();

          awaitLine(output, "reloading all prices");
        }));
  }

  @Test
  void missedEventsOfTheReportsReloadNothing(CapturedOutput output) throws Exception {
    runner("PriceReloader")
        .withPropertyValues("spring.application.name=reports")
        .run(context -> {
          var sender = context.getBean(Memberlist.class).localNode().name();

          context.publishEvent(new ClusterEventsMissedEvent(this, sender, Gap.Cause.DROPPED));

          assertThat(output).doesNotContain("reloading all prices");
        });
  }

  private static void awaitLine(CapturedOutput output, String text) {
    await().atMost(Duration.ofSeconds(30)).until(() -> output.getOut().contains(text));
  }
}
