package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.RunOnCoordinator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** Beside several nodes without a primary one, no feature is ignored in silence. */
class SeveralNodesTest {

  private static final Class<?>[] STARTER =
      ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
          .filter(name -> name.startsWith("io.memberlist."))
          .map(name -> ClassUtils.resolveClassName(name, null))
          .toArray(Class<?>[]::new);

  private final ApplicationContextRunner starter =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(STARTER))
          .withPropertyValues("memberlist.bind-addr=127.0.0.1", "memberlist.auto-startup=false");

  private final ApplicationContextRunner twoNodes =
      starter
          .withBean("one", Memberlist.class, () -> node("one"))
          .withBean("two", Memberlist.class, () -> node("two"));

  private static Memberlist node(String name) {
    return Memberlist.of(Config.lan().name(name).bindAddr("127.0.0.1").bindPort(0).build());
  }

  static class Billing {
    @Scheduled(cron = "0 0 0 1 1 *")
    @RunOnCoordinator
    public void bill() {}
  }

  private static void assertRefused(AssertableApplicationContext context, String feature) {
    assertThat(context).getFailure().hasMessageContainingAll(feature, "@Primary");
  }

  @Test
  void theAnnotationIsRefused() {
    twoNodes.withBean(Billing.class).run(context -> assertRefused(context, "@RunOnCoordinator"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.cache-eviction.enabled", "memberlist.websocket.enabled"})
  void aFeatureThatIsSwitchedOnIsRefused(String property) {
    twoNodes
        .withPropertyValues(property + "=true")
        .run(context -> assertRefused(context, property));
  }

  @Test
  void twoNodesForMembershipStart() {
    twoNodes.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void nothingIsRefusedWhileTheStarterIsOff() {
    twoNodes
        .withBean(Billing.class)
        .withPropertyValues("memberlist.enabled=false", "memberlist.cache-eviction.enabled=true")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void aChildWithASecondNodeLeavesEvictionToItsParent() {
    starter
        .withPropertyValues("memberlist.cache-eviction.enabled=true")
        .run(parent ->
            starter
                .withParent(parent)
                .withBean("own", Memberlist.class, () -> node("own"))
                .run(child -> assertThat(child).hasNotFailed()));
  }
}
