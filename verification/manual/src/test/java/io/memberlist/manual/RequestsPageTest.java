package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.cluster.request.Answers;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Runs the examples of the page about requests. */
class RequestsPageTest {

  private static URLClassLoader loader;

  /** The real logging system would be shared by the instances in this process. */
  static class Levels extends LoggingSystem {
    final Map<String, LogLevel> set = new ConcurrentHashMap<>();

    @Override
    public void beforeInitialize() {}

    @Override
    public void setLogLevel(@Nullable String logger, @Nullable LogLevel level) {
      set.put(logger, level);
    }
  }

  @BeforeAll
  static void compile(@TempDir Path folder) throws Exception {
    var snippets =
        Pages.blocks("java").stream()
            .filter(block -> block.page().endsWith("requests.md"))
            .map(block -> block.text().replace("\nclass ", "\nstatic class "))
            .collect(Collectors.joining());
    assertThat(Javac.errors(List.of(SnippetsTest.source("Page", snippets)), folder)).isEmpty();
    loader = new URLClassLoader(new URL[] {folder.toUri().toURL()});
  }

  @AfterAll
  static void close() throws Exception {
    loader.close();
  }

  @Test
  void theLogLevelIsSetOnAllInstances() throws Exception {
    var example = loader.loadClass("Page$LogLevels");
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    MemberlistAutoConfiguration.class,
                    MemberlistCoordinatorAutoConfiguration.class,
                    MemberlistRequestsAutoConfiguration.class))
            .withPropertyValues(
                "memberlist.bind-addr=127.0.0.1",
                "memberlist.bind-port=0",
                "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
                "memberlist.leave.propagation-delay=0",
                "memberlist.requests.timeout=30s")
            .withBean(Levels.class)
            .withBean(example);

    runner.run(a ->
        runner.run(b -> {
          join(a, b);

          ReflectionTestUtils.invokeMethod(
              a.getBean(example), "setEverywhere", "org.example", LogLevel.DEBUG);

          assertThat(List.of(a.getBean(Levels.class).set, b.getBean(Levels.class).set))
              .containsOnly(Map.of("org.example", LogLevel.DEBUG));
        }));
  }

  private static void join(ApplicationContext a, ApplicationContext b) {
    var node = a.getBean(Memberlist.class);
    node.join(List.of(b.getBean(Memberlist.class).localNode().addressText()));
    await().atMost(Duration.ofSeconds(30)).until(() -> node.numMembers() == 2);
  }

  @Test
  void theExampleWithoutSpringAnswers() throws Exception {
    var constructor = loader.loadClass("Page$Versions").getDeclaredConstructor(Memberlist.class);
    var node = Memberlist.create(Config.lan().name("a").bindAddr("127.0.0.1").bindPort(0).build());
    try {
      var example = BeanUtils.instantiateClass(constructor, node);

      Answers<String> answers = ReflectionTestUtils.invokeMethod(example, "ofAllMembers");

      assertThat(answers.values()).isEqualTo(Map.of("a", Runtime.version().toString()));
    } finally {
      node.shutdown();
    }
  }
}
