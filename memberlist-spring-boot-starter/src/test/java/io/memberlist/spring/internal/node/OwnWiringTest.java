package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.ConflictDelegate;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.MergeDelegate;
import io.memberlist.PingDelegate;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.TestApplication;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/** An application with its own node or configuration is told what then has no effect. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class OwnWiringTest {

  private static final String SEEDS = "memberlist.join.seeds=127.0.0.1:1";
  private static final String REMEDY = "MemberlistConfigCustomizer";

  @ImportAutoConfiguration(MemberlistAutoConfiguration.class)
  static class Application {}

  static class OwnNode {
    @Bean
    Memberlist memberlist(Config config) {
      return Memberlist.create(config);
    }
  }

  static class UnstartedNode {
    @Bean
    Memberlist memberlist() {
      return Memberlist.of(Nodes.config("own").build());
    }
  }

  static class OwnConfig {
    @Bean
    Config memberlistConfig() {
      return Nodes.config("own").build();
    }
  }

  static class Watcher {
    @Bean
    EventDelegate memberlistListener() {
      return new EventDelegate() {};
    }
  }

  static class ConfigWithWatcher {
    @Bean
    Config config(EventDelegate memberlistListener) {
      return Nodes.config("own").events(memberlistListener).build();
    }
  }

  static class NodeThatAddsWatcher extends OwnConfig {
    @Bean
    Memberlist node(Config config, EventDelegate memberlistListener) {
      return Memberlist.create(config.toBuilder().events(memberlistListener).build());
    }
  }

  static class JoinsWhenReady {
    @EventListener
    void join(ApplicationReadyEvent event) {
      var context = event.getApplicationContext();
      var seed = context.getEnvironment().getProperty("memberlist.join.seeds");
      context.getBean(Memberlist.class).join(List.of(seed));
    }
  }

  static class MockedNode {
    @Bean
    Memberlist node() {
      return mock(Memberlist.class);
    }
  }

  static class StubbedNode {
    @Bean
    Memberlist node() {
      var node = mock(Memberlist.class);
      when(node.config()).thenReturn(Nodes.config("stub").build());
      return node;
    }
  }

  static class LazyBeans {
    @Bean
    @Lazy
    SeedProvider lazySeeds() {
      return List::of;
    }

    @Bean
    @Lazy
    EventDelegate lazyWatcher() {
      return new EventDelegate() {};
    }
  }

  static class FailingDetails implements MemberlistConnectionDetails {
    @Override
    public List<String> getSeeds() {
      throw new IllegalStateException("not known yet");
    }
  }

  private CapturedOutput output;

  @BeforeEach
  void capture(CapturedOutput captured) {
    output = captured;
  }

  private static SpringApplicationBuilder application(Class<?>... beans) {
    return new SpringApplicationBuilder(beans)
        .sources(Application.class)
        .web(WebApplicationType.NONE)
        .properties(Nodes.LOOPBACK);
  }

  /** Makes the application ready twice, which must not repeat a warning. */
  private List<String> warningsOf(SpringApplicationBuilder application) {
    try (var context = application.run()) {
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }
    return warnings();
  }

  private List<String> warnings() {
    return output
        .getAll()
        .lines()
        .filter(line -> line.matches(".*WARN.*" + REMEDY + ".*"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(classes = {OwnNode.class, UnstartedNode.class})
  void seedsThatNobodyJoinsAreReportedOnce(Class<?> node) {
    assertThat(warningsOf(application(node).properties(SEEDS)))
        .singleElement()
        .asString()
        .contains("Memberlist bean 'memberlist'", "does not join");
  }

  @Test
  void lazyInitializationHidesNoWarning() {
    TestApplication.startWithoutWeb(
            List.of(UnstartedNode.class, Watcher.class),
            SEEDS,
            "spring.main.lazy-initialization=true")
        .close();

    assertThat(warnings()).hasSize(2);
  }

  @Test
  void aNodeWithoutSeedsMayBeAlone() {
    assertThat(warningsOf(application(OwnNode.class))).isEmpty();
    assertThat(warningsOf(application(OwnNode.class).properties("memberlist.join.seeds=")))
        .isEmpty();
  }

  @Test
  void aNodeThatALifecycleJoinsMayBeAlone() {
    assertThat(warningsOf(application().properties(SEEDS))).isEmpty();
    assertThat(warningsOf(application(OwnConfig.class).properties(SEEDS))).isEmpty();
  }

  @Test
  void theApplicationMayJoinAsLateAsInItsListenerOfTheReadyEvent() {
    try (var seed = Nodes.plain("seed")) {
      var application =
          application(OwnNode.class, JoinsWhenReady.class)
              .properties("memberlist.join.seeds=" + Nodes.address(seed));

      assertThat(warningsOf(application)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Delegate.class,
        EventDelegate.class,
        ConflictDelegate.class,
        PingDelegate.class,
        AliveDelegate.class,
        MergeDelegate.class,
        MetricsListener.class
      })
  <T> void aDelegateThatTheConfigLacksIsReportedOnce(Class<T> kind) {
    var application =
        application(OwnConfig.class)
            .initializers((GenericApplicationContext context) ->
                context.registerBean("watcher", kind, () -> mock(kind)));

    assertThat(warningsOf(application))
        .singleElement()
        .asString()
        .contains(kind.getSimpleName() + " bean 'watcher'", "Config bean 'memberlistConfig'");
  }

  @Test
  void aDelegateThatTheOwnNodeLacksIsReported() {
    assertThat(warningsOf(application(UnstartedNode.class, Watcher.class)))
        .singleElement()
        .asString()
        .contains("'memberlistListener'", "Memberlist bean 'memberlist'")
        .doesNotContain("Config bean");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Application.class,
        OwnNode.class,
        ConfigWithWatcher.class,
        NodeThatAddsWatcher.class
      })
  void aDelegateThatIsCalledIsNotReported(Class<?> wiring) {
    assertThat(warningsOf(application(wiring, Watcher.class))).isEmpty();
  }

  @Test
  void theDelegatesOfTheStarterAreNotReported(@TempDir Path folder) {
    AllFeatures.start(
            OwnConfig.class,
            "memberlist.encryption.rotation.enabled=false",
            "memberlist.rejoin.peers-file=" + folder.resolve("peers"))
        .close();

    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(classes = {MockedNode.class, StubbedNode.class})
  void aMockCausesNoWarning(Class<?> node) {
    assertThat(warningsOf(application(node, OwnConfig.class, Watcher.class).properties(SEEDS)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.test.enabled=true", "memberlist.standalone=true"})
  void aTestGetsNoWarning(String mode) {
    assertThat(warningsOf(application(UnstartedNode.class, Watcher.class).properties(SEEDS, mode)))
        .isEmpty();
  }

  @Test
  void lazyBeansAreReportedButNotCreated() {
    try (var context = application(UnstartedNode.class, LazyBeans.class).run()) {
      assertThat(warnings()).hasSize(2);
      assertThat(context.getBeanFactory().getSingletonNames())
          .doesNotContain("lazySeeds", "lazyWatcher");
    }
  }

  @Test
  void aBeanThatThrowsDoesNotStopTheStart() {
    assertThat(warningsOf(application(OwnNode.class, OwnConfig.class, FailingDetails.class)))
        .isEmpty();
  }
}
