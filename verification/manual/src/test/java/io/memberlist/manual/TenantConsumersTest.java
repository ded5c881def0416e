package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.setField;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** Runs the long-running work of {@code docs/reference/ownership.md} as in production. */
@Tag("long")
@Tag("sockets")
class TenantConsumersTest {

  private static final List<String> TENANTS = List.of("acme", "globex", "initech");

  @Import({TenantConsumers.class, RecordingBroker.class, EarlierListener.class, Runner.class})
  static class Worker {}

  @EnableScheduling
  static class Scheduling {}

  /** Keeps a list, so that a second consumer of one tenant would show. */
  static class RecordingBroker implements TenantConsumers.Broker {
    private final List<String> consumers = new CopyOnWriteArrayList<>();
    private volatile String failingTenant;

    RecordingBroker(Environment environment) {
      failingTenant = environment.getProperty("failing-tenant", "");
    }

    @Override
    public void startConsumer(String tenant) {
      failFor(tenant);
      consumers.add(tenant);
    }

    @Override
    public void stopConsumer(String tenant) {
      failFor(tenant);
      consumers.remove(tenant);
    }

    private void failFor(String tenant) {
      if (tenant.equals(failingTenant)) {
        throw new IllegalStateException("expected by the test");
      }
    }
  }

  /** Keeps the event from the later listeners when it fails. */
  static class EarlierListener {
    private volatile boolean failing;

    @Order(0)
    @EventListener(OwnershipChangedEvent.class)
    void changed() {
      if (failing) {
        throw new IllegalStateException("expected by the test");
      }
    }
  }

  static class Runner implements ApplicationRunner {
    private final Ownership ownership;
    private boolean owned;

    Runner(Ownership ownership) {
      this.ownership = ownership;
    }

    @Override
    public void run(ApplicationArguments arguments) {
      owned = ownership.isMine("acme");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void consumersAlwaysStartButARunnerOwnsKeysOnlyInATest(boolean inTest) {
    try (var instance = start("a", "memberlist.test.enabled=" + inTest)) {
      assertThat(instance.context().getBean(Runner.class).owned).isEqualTo(inTest);
      awaitAllTenants(instance);
    }
  }

  @Test
  void consumersMoveToANewInstanceAndBack() {
    try (var a = start("a")) {
      awaitAllTenants(a);

      try (var b = start("b", "memberlist.join.seeds=" + a.seed())) {
        eventually(() -> {
          assertThat(consumers(b)).isNotEmpty();
          assertThat(Stream.concat(consumers(a).stream(), consumers(b).stream()))
              .containsExactlyInAnyOrderElementsOf(TENANTS);
        });
      }

      awaitAllTenants(a);
    }
  }

  @Test
  void consumersStopAtALeaveAndStartAgainWithTheNode() {
    try (var instance =
        start(
            "a",
            "spring.main.web-application-type=servlet",
            "management.endpoint.memberlist.access=unrestricted")) {
      awaitAllTenants(instance);

      assertThat(instance.send("POST", "/actuator/memberlist/leave", "{}").statusCode())
          .isBetween(200, 299);
      eventually(() -> assertThat(consumers(instance)).isEmpty());

      instance.send("POST", "/actuator/memberlist/start", "{}");
      awaitAllTenants(instance);
    }
  }

  @Test
  void consumersStopAtShutdownEvenWithoutALastOwnershipEvent() {
    List<String> consumers;
    try (var instance = start("a")) {
      awaitAllTenants(instance);
      consumers = consumers(instance);
      instance.context().getBean(EarlierListener.class).failing = true;
    }

    assertThat(consumers).isEmpty();
  }

  @Test
  void aFailingTenantAffectsNoOtherAndIsRetried() {
    RecordingBroker broker;
    var sources =
        "spring.main.sources=" + Worker.class.getName() + "," + Scheduling.class.getName();
    try (var instance = start("a", sources, "failing-tenant=acme")) {
      broker = instance.context().getBean(RecordingBroker.class);
      eventually(() -> assertThat(broker.consumers).containsExactly("globex", "initech"));

      broker.failingTenant = "";
      var schedule = instance.context().getBean(ScheduledAnnotationBeanPostProcessor.class);
      schedule.getScheduledTasks().forEach(task -> task.getTask().getRunnable().run());
      assertThat(broker.consumers).containsExactlyInAnyOrderElementsOf(TENANTS);

      broker.failingTenant = "acme";
    }

    assertThat(broker.consumers).containsExactly("acme");
  }

  @Test
  void theConsumerOfARemovedTenantStops() {
    try (var instance = start("a")) {
      awaitAllTenants(instance);
      var worker = instance.context().getBean(TenantConsumers.class);

      synchronized (worker) {
        // The example's list is fixed, so this leaves behind what a former tenant would.
        consumers(instance).add("hooli");
        setField(worker, "running", new HashSet<>(consumers(instance)));
        worker.update();
      }

      assertThat(consumers(instance)).containsExactlyInAnyOrderElementsOf(TENANTS);
    }
  }

  @Test
  void thePageShowsTheClassThatRuns() {
    var source = Pages.read(Path.of("src/test/java/io/memberlist/manual/TenantConsumers.java"));

    assertThat(Pages.read("reference/ownership.md"))
        .contains(source.substring(source.indexOf("@Component")));
  }

  private static Application start(String name, String... properties) {
    var common =
        Stream.of(
            "spring.main.sources=" + Worker.class.getName(),
            "spring.application.name=worker",
            "memberlist.name=" + name);
    return Application.start(Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
  }

  private static List<String> consumers(Application instance) {
    return instance.context().getBean(RecordingBroker.class).consumers;
  }

  private static void awaitAllTenants(Application instance) {
    eventually(() -> assertThat(consumers(instance)).containsExactlyInAnyOrderElementsOf(TENANTS));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
  }
}
