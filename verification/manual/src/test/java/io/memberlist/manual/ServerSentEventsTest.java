package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;

/** Runs the recipes for server-sent events. */
class ServerSentEventsTest {

  @ParameterizedTest
  @ValueSource(strings = {"NewsEmitters", "NewsStream"})
  void serverSentEventReachesAClientOfAnotherInstance(String controller, @TempDir Path folder)
      throws Exception {
    try (var recipe = Recipe.compile(controller, folder)) {
      var stream = recipe.type(controller);
      var news =
          BeanUtils.instantiateClass(recipe.type("News").getConstructor(String.class), "sale");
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
                    Recipe.join(a, b);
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
