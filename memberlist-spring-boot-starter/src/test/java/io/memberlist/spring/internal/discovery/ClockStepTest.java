package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mockStatic;

import io.memberlist.Tags;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The age of a member's change is right although the wall clock was stepped after the start. */
@Tag("long")
class ClockStepTest {

  private static TestApplication application;

  /** The node starts while the wall clock is a day behind. */
  @BeforeAll
  @SuppressWarnings("ReturnValueIgnored") // Mockito only records the call that it stubs.
  static void startBeforeTheStep() {
    application =
        TestApplication.startLean(
            "spring.application.name=shop",
            "memberlist.auto-startup=false",
            "memberlist.health.settle-time=1h",
            "memberlist.coordinator.settle-time=1h");
    var yesterday = Instant.now().minus(Duration.ofDays(1));
    try (var wallClock = mockStatic(Instant.class, CALLS_REAL_METHODS)) {
      wallClock.when(Instant::now).thenReturn(yesterday);
      application.memberlist().start();
    }
    assertThat(application.memberlist().localNode().stateChange())
        .isBefore(yesterday.plus(Duration.ofHours(1)));

    var tags = Peers.metadata(Tags.encode(Map.of("boot.app", "stock", "boot.port", "9000")));
    try (var peers = new Peers()) {
      peers.join("stock-1", application.seed(), config -> config.delegate(tags));
      await().until(() -> application.memberlist().numMembers() == 2);
    }
    await().until(() -> !application.memberlist().missing().isEmpty());
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Test
  void discoveryRemembersAnInstanceThatHasJustFailed() {
    var instances = new Instances(application.memberlist(), Instances.Suspects.FALLBACK, true);

    assertThat(instances.listed("stock")).hasSize(1);
  }

  @Test
  void anInstanceThatHasJustFailedIsATargetForPrometheus() {
    assertThat(application.get("/actuator/memberlist/prometheus").text()).contains("stock-1");
  }

  @Test
  void healthWaitsForItsSettleTime() {
    assertThat(application.get("/actuator/health").json().at("/status").asString())
        .isEqualTo("OUT_OF_SERVICE");
  }

  @Test
  void noCoordinatorIsShownBeforeItsSettleTime() {
    assertThat(application.get("/actuator/prometheus").text())
        .contains("memberlist_coordinator{name=\"memberlist\"} 0.0");
  }
}
