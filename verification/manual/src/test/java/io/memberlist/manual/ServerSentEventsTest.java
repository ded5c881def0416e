package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.util.ClassUtils;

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

      runner.run(a ->
          runner.run(b -> {
            Recipe.join(a, b);
            var mvc = MockMvcBuilders.standaloneSetup(b.getBean(stream)).build();
            var result = mvc.perform(get("/news")).andReturn();
            var response = result.getResponse();

            a.getBean(ClusterEventPublisher.class).publish(news);
            await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                    assertThat(response.getContentAsString())
                        .matches("(:\n\n)*data: ?sale\n\n(:\n\n)*"));

            b.close();
            assertThatNoException()
                .as("the stream ends with the application")
                .isThrownBy(() -> result.getAsyncResult(30_000));
            assertThat(mvc.perform(get("/news")).andReturn().getAsyncResult(30_000))
                .as("a stream that begins during the shutdown ends without an error")
                .isNull();
          }));
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"NewsEmitters", "NewsStream"})
  void aQuietStreamReleasesTheConnectionsOfDepartedClients(String controller, @TempDir Path folder)
      throws Exception {
    int connections = 4;
    try (var recipe =
            Recipe.compile(
                controller, folder, text -> text.replace("ofSeconds(15)", "ofMillis(50)"));
        var application =
            start(recipe, controller, "server.tomcat.max-connections=" + connections)) {
      int port =
          application
              .context()
              .getEnvironment()
              .getRequiredProperty("local.server.port", Integer.class);
      assertThat(application.context().getBeansOfType(recipe.type(controller))).hasSize(1);

      for (int i = 0; i < connections; i++) {
        try (var visitor = new Socket(InetAddress.getLoopbackAddress(), port)) {
          visitor
              .getOutputStream()
              .write("GET /news HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
        }
      }

      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> application.send("GET", "/actuator", "").statusCode() == 200);
    }
  }

  private static Application start(Recipe recipe, String controller, String property)
      throws ClassNotFoundException {
    var previous = ClassUtils.overrideThreadContextClassLoader(recipe.loader());
    try {
      return Application.startWithWeb(
          "spring.main.sources=" + recipe.type(controller).getName(), property);
    } finally {
      ClassUtils.overrideThreadContextClassLoader(previous);
    }
  }
}
