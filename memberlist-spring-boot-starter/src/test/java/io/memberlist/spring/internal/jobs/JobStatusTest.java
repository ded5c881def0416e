package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.test.Ports;
import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** What an instance says about scheduled jobs that are waiting, and why they wait. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class JobStatusTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String HOLDS = "holds its scheduled jobs back";

  @EnableScheduling
  static class Mail {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(fixedDelay = 20)
    @RunOnCoordinator(name = "mail")
    public void send() {
      runs.incrementAndGet();
    }

    public int runs() {
      return runs.get();
    }
  }

  static class Billing {
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator(name = "billing")
    public void bill() throws InterruptedException {
      mayEnd.await();
    }

    public void letEnd() {
      mayEnd.countDown();
    }
  }

  private static TestApplication start(List<Class<?>> beans, String one, String other) {
    return TestApplication.startWithoutWeb(
        beans, "memberlist.coordinator.settle-time=0", one, other);
  }

  private static JobStatus status(TestApplication application, String job) {
    return FeatureStatus.ofAll(application.context().getBeanFactory()).stream()
        .flatMap(each -> each.jobs().stream())
        .filter(each -> each.name().equals(job))
        .findAny()
        .orElseThrow();
  }

  private static int runs(TestApplication application) {
    return application.context().getBean(Mail.class).runs();
  }

  private static double gauge(TestApplication application, String name) {
    return application.context().getBean(MeterRegistry.class).get(name).gauge().value();
  }

  @EnableScheduling
  static class Spread {
    @Scheduled(fixedRate = 3_600_000, initialDelayString = "${random.int(1000000,900000000)}")
    @RunOnCoordinator(name = "spread")
    public void run() {}
  }

  @Test
  void theFirstRunAfterARandomDelayIsTheOneThatSpringHasScheduled() {
    try (var app = start(List.of(Spread.class), "memberlist.name=a", "memberlist.join.seeds=")) {
      var task =
          app.context().getBean(ScheduledTaskHolder.class).getScheduledTasks().iterator().next();

      assertThat(status(app, "spread").nextRun())
          .isCloseTo(task.nextExecution(), within(1, ChronoUnit.MINUTES));
    }
  }

  @EnableScheduling
  static class Endless {
    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @RunOnCoordinator(name = "once")
    public void once() {}

    @Scheduled(fixedRate = Long.MAX_VALUE, timeUnit = TimeUnit.SECONDS)
    @RunOnCoordinator(name = "seconds")
    public void seconds() {}

    @Scheduled(fixedDelay = 1000, initialDelay = Long.MAX_VALUE)
    @RunOnCoordinator(name = "never")
    public void never() {}
  }

  @Test
  void aJobWithAnEndlessDelayHasNoNextRunAndIsNotOverdue() {
    var beans = List.of(Endless.class, SimpleMeterRegistry.class);
    try (var app = start(beans, "memberlist.name=a", "memberlist.join.seeds=")) {
      await().atMost(LONG).until(() -> status(app, "once").lastRun() != null);
      await().atMost(LONG).until(() -> status(app, "seconds").lastRun() != null);

      for (var job : List.of("once", "seconds", "never")) {
        assertThat(status(app, job).nextRun()).as(job).isNull();
      }
      assertThat(app.context().getBean(MeterRegistry.class).get("memberlist.job.overdue").gauges())
          .hasSize(3)
          .allMatch(gauge -> gauge.value() == 0);
    }
  }

  @Test
  void aJobThatHangsIsRunningAndTheOneBehindItNamesIt() {
    try (var app =
        start(List.of(Mail.class, Billing.class), "memberlist.name=a", "memberlist.join.seeds=")) {
      await().atMost(LONG).until(() -> "billing".equals(status(app, "mail").blockedBy()));
      var billing = status(app, "billing");
      var mail = status(app, "mail");
      var released = Instant.now();
      app.context().getBean(Billing.class).letEnd();

      assertThat(billing.runningSince()).isNotNull();
      assertThat(billing.waitingSince()).isNull();
      assertThat(mail.waitingSince()).isBeforeOrEqualTo(released);
      await().atMost(LONG).until(() -> status(app, "mail").nextRun().isAfter(released));
    }
  }

  @Test
  void aJobThatNoInstanceMayTakeIsWaitingButNotOverdueOnANodeThatHasLeft() {
    try (var app =
        start(
            List.of(Mail.class, SimpleMeterRegistry.class),
            "memberlist.name=a",
            "memberlist.coordinator.min-members=2")) {
      await().atMost(LONG).until(() -> gauge(app, "memberlist.job.overdue") >= 1);
      await()
          .atMost(LONG)
          .untilAsserted(() ->
              assertThat(status(app, "mail").waitingSince())
                  .isBefore(Instant.now().minusMillis(100)));

      app.memberlist().leave(LONG);

      assertThat(gauge(app, "memberlist.job.overdue")).isZero();
      assertThat(status(app, "mail").waitingSince()).isNull();
    }
  }

  @Test
  void jobsWaitForASeedThatIsNotThereYetAndThatIsNoDelayToReport(CapturedOutput output) {
    int port = Ports.free();
    try (var app =
        start(
            List.of(Mail.class, SimpleMeterRegistry.class),
            "memberlist.name=a",
            "memberlist.join.seeds=127.0.0.1:" + port)) {
      await()
          .atMost(LONG)
          .until(
              () -> output.toString().contains(HOLDS) && output.toString().contains("attempt 1"));
      assertThat(runs(app)).isZero();
      assertThat(status(app, "mail").waitingSince()).isNull();
      assertThat(gauge(app, "memberlist.job.awaiting.join")).isOne();

      try (var seed = start(List.of(), "memberlist.name=b", "memberlist.bind-port=" + port)) {
        await().atMost(LONG).until(() -> runs(app) > 0);
        assertThat(seed.memberlist().numMembers()).isEqualTo(2);
      }
      assertThat(output.toString())
          .containsOnlyOnce(HOLDS)
          .doesNotContainPattern("WARN.*Could not join");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberlist.coordinator.join-wait=0", "memberlist.test.enabled=true"})
  void theyDoNotWaitIfThatIsSwitchedOffOrInATest(String setting, CapturedOutput output) {
    try (var app =
        start(List.of(Mail.class), setting, "memberlist.join.seeds=127.0.0.1:" + Ports.free())) {
      await().atMost(LONG).until(() -> runs(app) > 0);
      assertThat(output).doesNotContain(HOLDS);
    }
  }

  @Test
  void theyDoNotWaitIfAllSeedsLeadToTheInstanceItself() {
    int port = Ports.free();
    var seeds = "memberlist.join.seeds=localhost:%d,127.0.0.1:%d".formatted(port, port);
    try (var app = start(List.of(Mail.class), "memberlist.bind-port=" + port, seeds)) {
      await().atMost(LONG).untilAsserted(() -> assertThat(runs(app)).isPositive());
    }
  }
}
