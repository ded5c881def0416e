package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** Runs the recipe for server-sent events. */
class ServerSentEventsTest {

  @Test
  void serverSentEventReachesAClientOfAnotherInstance(@TempDir Path folder) throws Exception {
    var recipe =
        Pages.blocks("java").stream()
            .filter(block -> block.text().contains("class NewsStream"))
            .map(block -> block.text().replace("\nclass ", "\nstatic class "))
            .findFirst()
            .orElseThrow();
    assertThat(Javac.errors(List.of(SnippetsTest.source("Page", recipe)), folder)).isEmpty();

    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      var stream = loader.loadClass("Page$NewsStream");
      var news =
          BeanUtils.instantiateClass(
              loader.loadClass("Page$News").getConstructor(String.class), "sale");
      var runner =
          new ApplicationContextRunner()
              .withConfiguration(
                  AutoConfigurations.of(
                      MemberlistAutoConfiguration.class,
                      MemberlistClusterEventsAutoConfiguration.class))
              .withPropertyValues(
                  "memberlist.standalone=true", "memberlist.leave.propagation-delay=0")
              .withBean(stream);

      runner.run(
          a ->
              runner.run(
                  b -> {
                    var seed = b.getBean(Memberlist.class).localNode().addressText();
                    a.getBean(Memberlist.class).join(List.of(seed));
                    var mvc = MockMvcBuilders.standaloneSetup(b.getBean(stream)).build();
                    var result = mvc.perform(get("/news")).andReturn();
                    var response = result.getResponse();

                    a.getBean(ClusterEventPublisher.class).publish(news);
                    await()
                        .atMost(Duration.ofSeconds(30))
                        .untilAsserted(
                            () ->
                                assertThat(response.getContentAsString())
                                    .matches("data: ?sale\n\n"));

                    b.close();
                    assertThatNoException()
                        .as("the stream ends with the application")
                        .isThrownBy(() -> result.getAsyncResult(30_000));
                  }));
    }
  }
}
