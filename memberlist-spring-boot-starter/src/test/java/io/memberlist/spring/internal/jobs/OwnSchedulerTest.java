package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.publisher.Mono;

/** Jobs on a scheduler that the application has made itself. */
class OwnSchedulerTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String DAILY = "0 0 3 * * *";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TaskSchedulingAutoConfiguration.class,
                  MemberlistAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class))
          .withUserConfiguration(Scheduling.class)
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.coordinator.settle-time=0");

  @EnableScheduling
  static class Scheduling {}

  /** Names the tasks that it gets as OpenTelemetry's agent does, and runs none. */
  static class Tracing extends ThreadPoolTaskScheduler {
    private static final long serialVersionUID = 1L;
    private final transient List<String> spans = new CopyOnWriteArrayList<>();

    private Runnable trace(Runnable task) {
      spans.add(
          task instanceof ScheduledMethodRunnable call
              ? call.getMethod().getDeclaringClass().getSimpleName()
                  + "."
                  + call.getMethod().getName()
              : task.getClass().getSimpleName() + ".run");
      return () -> {};
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
      return super.schedule(trace(task), trigger);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
      return super.scheduleAtFixedRate(trace(task), period);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
      return super.scheduleWithFixedDelay(trace(task), start, delay);
    }
  }

  static class Billing {
    @Scheduled(cron = DAILY, scheduler = "tracing")
    @RunOnCoordinator
    public void cron() {}

    @Scheduled(fixedRate = 1000, scheduler = "tracing")
    @RunOnCoordinator
    public void rate() {}

    @Scheduled(fixedDelay = 1000, scheduler = "tracing")
    @RunOnCoordinator
    public Mono<Void> reactive() {
      return Mono.empty();
    }
  }

  static class Namesake {
    @Scheduled(cron = DAILY, scheduler = "tracing")
    public void cron() {}
  }

  @Test
  void aTracingAgentSeesTheMethodOfAJobAndOfAnUnguardedOneWithTheSameName() {
    runner
        .withBean("taskScheduler", ThreadPoolTaskScheduler.class)
        .withBean("tracing", Tracing.class)
        .withUserConfiguration(Billing.class, Namesake.class)
        .run(context ->
            assertThat(context.getBean(Tracing.class).spans)
                .containsExactlyInAnyOrder(
                    "Billing.cron", "Billing.rate", "Billing.reactive", "Namesake.cron"));
  }

  static class Daily {
    @Scheduled(cron = DAILY)
    @RunOnCoordinator(name = "daily")
    public void run() {}
  }

  /** At least one of the zones differs from the machine's. */
  @ParameterizedTest
  @ValueSource(strings = {"Asia/Kathmandu", "America/St_Johns"})
  void aCronJobIsDueInTheZoneOfTheSchedulersClock(String zone) {
    var scheduler = new ThreadPoolTaskScheduler();
    scheduler.setClock(Clock.system(ZoneId.of(zone)));
    runner
        .withBean(ThreadPoolTaskScheduler.class, () -> scheduler)
        .withUserConfiguration(Daily.class)
        .run(context -> {
          var next = Objects.requireNonNull(status(context).nextRun());

          assertThat(next.atZone(ZoneId.of(zone)).toLocalTime()).isEqualTo(LocalTime.of(3, 0));
        });
  }

  private static JobStatus status(ConfigurableApplicationContext context) {
    var coordinator = context.getBean(MemberlistCoordinator.class);
    await().atMost(LONG).until(() -> coordinator.jobs().get(0).instance() != null);
    return FeatureStatus.ofAll(context.getBeanFactory()).stream()
        .flatMap(each -> each.jobs().stream())
        .findAny()
        .orElseThrow();
  }

  @Test
  void aRunOnDemandDoesWithoutADecoratorThatNeedsAWebRequest() {
    TaskDecorator copyingTheRequest =
        task -> {
          RequestContextHolder.currentRequestAttributes();
          return task;
        };
    runner
        .withBean(ThreadPoolTaskScheduler.class)
        .withBean(TaskDecorator.class, () -> copyingTheRequest)
        .withUserConfiguration(Daily.class)
        .run(context -> {
          assertThat(status(context).instance()).isNotNull();

          var run = context.getBean(MemberlistCoordinator.class).runNow("daily").join();

          assertThat(run.exceptionType()).isNull();
        });
  }

  static class Invoices {
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private final List<String> served = new CopyOnWriteArrayList<>();

    @Scheduled(fixedRate = 3_600_000)
    @RunOnCoordinator
    public void send() {
      served.add(TENANT.get());
    }

    public List<String> served() {
      return served;
    }
  }

  @Test
  void aLateRunServesEveryTenantOfASchedulerThatRepeatsItsTasks() {
    var called = new AtomicBoolean();
    var scheduler = new SimpleAsyncTaskScheduler();
    scheduler.setTaskDecorator(task ->
        () -> {
          for (var tenant : List.of("a", "b", "c")) {
            Invoices.TENANT.set(tenant);
            task.run();
          }
          called.set(true);
        });
    runner
        .withBean("taskScheduler", SimpleAsyncTaskScheduler.class, () -> scheduler)
        .withUserConfiguration(Invoices.class)
        .withPropertyValues(
            "spring.application.name=shop",
            "memberlist.name=first",
            "memberlist.coordinator.min-members=2")
        .run(first -> {
          var served = first.getBean(Invoices.class).served();
          await().atMost(LONG).untilTrue(called);
          assertThat(served).as("without a coordinator").isEmpty();

          var seed = first.getBean(Memberlist.class).localNode().addressText();
          runner
              .withPropertyValues(
                  "spring.application.name=shop",
                  "memberlist.name=second",
                  "memberlist.coordinator.min-members=2",
                  "memberlist.join.seeds=" + seed)
              .withUserConfiguration(Daily.class)
              .run(second ->
                  await()
                      .atMost(LONG)
                      .untilAsserted(() -> assertThat(served).containsExactly("a", "b", "c")));
        });
  }
}
