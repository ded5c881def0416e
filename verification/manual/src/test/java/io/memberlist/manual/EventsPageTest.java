package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.util.ReflectionTestUtils;

/** Runs the examples of the page about cluster events, without Jackson. */
@ExtendWith(OutputCaptureExtension.class)
class EventsPageTest {

  @Test
  void theExamplesReachAnotherInstance(@TempDir Path folder, CapturedOutput output)
      throws Exception {
    var snippets =
        Pages.blocks("java").stream()
            .filter(block -> block.page().equals("events.md"))
            .map(block -> block.text().replace("\nclass ", "\nstatic class "))
            .collect(Collectors.joining());
    assertThat(Javac.errors(List.of(SnippetsTest.source("Page", snippets)), folder)).isEmpty();

    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      var priceList = loader.loadClass("Page$PriceList");
      var runner =
          new ApplicationContextRunner()
              .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml"))
              .withConfiguration(
                  AutoConfigurations.of(
                      MemberlistAutoConfiguration.class,
                      MemberlistClusterEventsAutoConfiguration.class))
              .withPropertyValues(
                  "memberlist.bind-addr=127.0.0.1",
                  "memberlist.bind-port=0",
                  "memberlist.leave.propagation-delay=0",
                  "memberlist.cluster-events.publish-locally=false")
              .withBean(priceList)
              .withBean(loader.loadClass("Page$PriceReloader"));

      runner.run(
          a ->
              runner.run(
                  b -> {
                    var receiver = b.getBean(Memberlist.class);
                    a.getBean(Memberlist.class).join(List.of(receiver.localNode().addressText()));
                    assertThat(a).doesNotHaveBean(ClusterEventCodec.class);

                    ReflectionTestUtils.invokeMethod(
                        a.getBean(priceList), "change", "tea", new BigDecimal("9.950"));
                    awaitLine(output, "tea costs");
                    assertThat(output).containsOnlyOnce("tea costs 9.950");

                    receiver.shutdown();
                    receiver.start();
                    awaitLine(output, "reloading all prices");
                  }));
    }
  }

  private static void awaitLine(CapturedOutput output, String text) {
    await().atMost(Duration.ofSeconds(30)).until(() -> output.getOut().contains(text));
  }
}
