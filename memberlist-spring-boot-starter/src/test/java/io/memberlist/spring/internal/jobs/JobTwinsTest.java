package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.interceptor.AsyncUncaughtExceptionHandler;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.task.SimpleAsyncTaskSchedulerCustomizer;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * The annotation decides where and when a job runs, and not how. Each job has an unguarded twin.
 */
@Tag("boot")
@Tag("sockets")
class JobTwinsTest {

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String EVERY_SECOND = "* * * * * *";
  private static final List<String> JOBS =
      List.of("cron", "rate", "delay", "asyncCron", "asyncRate", "asyncDelay");

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  TaskExecutionAutoConfiguration.class,
                  TaskSchedulingAutoConfiguration.class,
                  MemberlistAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.coordinator.settle-time=1500ms")
          .withUserConfiguration(Surroundings.class);

  /** How a run was made. Every run fails, so that its error handler is seen too. */
  record How(String thread, String user, String observation, String errorHandler) {}

  @EnableScheduling
  @EnableAsync
  static class Surroundings implements SchedulingConfigurer {
    private final ThreadLocal<String> user = new ThreadLocal<>();
    private final ObservationRegistry observations = ObservationRegistry.create();
    private final Map<String, List<How>> runs = new ConcurrentHashMap<>();
    private final Map<String, How> latest = new ConcurrentHashMap<>();

    Surroundings() {
      observations.observationConfig().observationHandler(context -> true);
    }

    List<How> runs(String job) {
      return runs.computeIfAbsent(job, name -> new CopyOnWriteArrayList<>());
    }

    void fail(String job) {
      var thread = Thread.currentThread().getName().replaceAll("\\d", "");
      Observation observation = observations.getCurrentObservation();
      var observed = observation == null ? null : observation.getContext().getName();
      latest.put(job, new How(thread, user.get(), observed, null));
      throw new Failure(job, new How(thread, user.get(), observed, null));
    }

    private void handle(Throwable error, String handler) {
      var failure = (Failure) error;
      var how = failure.how;
      runs(failure.getMessage()).add(new How(how.thread, how.user, how.observation, handler));
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      registrar.setObservationRegistry(observations);
    }

    /** Spring Boot 3.5 does not give its executor to an application's configurer. */
    @Bean
    AsyncConfigurer asyncErrors(BeanFactory beans) {
      return new AsyncConfigurer() {
        @Override
        public Executor getAsyncExecutor() {
          return beans.getBean("applicationTaskExecutor", Executor.class);
        }

        @Override
        public AsyncUncaughtExceptionHandler getAsyncUncaughtExceptionHandler() {
          return (error, method, arguments) -> handle(error, "async");
        }
      };
    }

    @Bean
    ThreadPoolTaskSchedulerCustomizer poolErrors() {
      return scheduler -> scheduler.setErrorHandler(error -> handle(error, "scheduler"));
    }

    @Bean
    SimpleAsyncTaskSchedulerCustomizer threadErrors() {
      return scheduler -> scheduler.setErrorHandler(error -> handle(error, "scheduler"));
    }

    @Bean
    TaskDecorator asSystem() {
      return task ->
          () -> {
            user.set("system");
            try {
              task.run();
            } finally {
              user.remove();
            }
          };
    }
  }

  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient How how;

    Failure(String job, How how) {
      super(job, null, false, false);
      this.how = how;
    }
  }

  static class Plain {
    private final Surroundings around;

    Plain(Surroundings around) {
      this.around = around;
    }

    @Scheduled(cron = EVERY_SECOND)
    public void cron() {
      around.fail("plain.cron");
    }

    @Scheduled(fixedRate = 1000)
    public void rate() {
      around.fail("plain.rate");
    }

    @Scheduled(fixedDelay = 1000)
    public void delay() {
      around.fail("plain.delay");
    }

    @Async
    @Scheduled(cron = EVERY_SECOND)
    public void asyncCron() {
      around.fail("plain.asyncCron");
    }

    @Async
    @Scheduled(fixedRate = 1000)
    public void asyncRate() {
      around.fail("plain.asyncRate");
    }

    @Async
    @Scheduled(fixedDelay = 1000)
    public void asyncDelay() {
      around.fail("plain.asyncDelay");
    }
  }

  static class Guarded {
    private final Surroundings around;

    Guarded(Surroundings around) {
      this.around = around;
    }

    @Scheduled(cron = EVERY_SECOND)
    @RunOnCoordinator
    public void cron() {
      around.fail("guarded.cron");
    }

    @Scheduled(fixedRate = 1000)
    @RunOnCoordinator
    public void rate() {
      around.fail("guarded.rate");
    }

    @Scheduled(fixedDelay = 1000)
    @RunOnCoordinator
    public void delay() {
      around.fail("guarded.delay");
    }

    @Async
    @Scheduled(cron = EVERY_SECOND)
    @RunOnCoordinator
    public void asyncCron() {
      around.fail("guarded.asyncCron");
    }

    @Async
    @Scheduled(fixedRate = 1000)
    @RunOnCoordinator
    public void asyncRate() {
      around.fail("guarded.asyncRate");
    }

    @Async
    @Scheduled(fixedDelay = 1000)
    @RunOnCoordinator
    public void asyncDelay() {
      around.fail("guarded.asyncDelay");
    }
  }

  private static void awaitRuns(ApplicationContext context, String twin, int count) {
    var around = context.getBean(Surroundings.class);
    await()
        .atMost(LONG)
        .until(() -> JOBS.stream().allMatch(job -> around.runs(twin + "." + job).size() >= count));
  }

  private static void assertTwinsRanAlike(ApplicationContext context, boolean virtual) {
    var around = context.getBean(Surroundings.class);
    for (var job : JOBS) {
      var plain = around.runs("plain." + job).get(0);
      var decorated = new How(plain.thread, "system", plain.observation, plain.errorHandler);
      // With virtual threads, Spring 6 decorates no run with a fixed delay but those caught up.
      if (!(virtual && job.equals("delay") && SpringBootVersion.getVersion().startsWith("3."))) {
        assertThat(plain).as(job).isEqualTo(decorated);
      }
      assertThat(around.runs("guarded." + job)).as(job).isSubsetOf(plain, decorated);
    }
  }

  /**
   * On the first instance, the wait at the start defers the first run. On the second, a hand-over
   * that lasts longer than a period does.
   */
  @ParameterizedTest(name = "virtual threads: {0}")
  @ValueSource(booleans = {false, true})
  void ordinaryRunsAndTheFirstAfterAStartAndAHandOverAreMadeAlike(boolean virtual) {
    var twins =
        runner
            .withPropertyValues("spring.threads.virtual.enabled=" + virtual)
            .withUserConfiguration(Plain.class, Guarded.class);
    twins.run(old -> {
      awaitRuns(old, "guarded", 3);
      assertTwinsRanAlike(old, virtual);

      var election = old.getBean(NodeCoordinator.class).election().orElseThrow();
      var work = election.call("long", Coordinator.Turn::close).orElseThrow();
      var unused = election.handOver();
      var seed = old.getBean(Memberlist.class).localNode().addressText();
      twins
          .withPropertyValues("memberlist.name=new", "memberlist.join.seeds=" + seed)
          .run(next -> {
            awaitRuns(next, "plain", 2);
            work.close();
            awaitRuns(next, "guarded", 1);
            assertTwinsRanAlike(next, virtual);
          });
    });
  }

  static class OnDemand {
    private final Surroundings around;

    OnDemand(Surroundings around) {
      this.around = around;
    }

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator(name = "plain")
    public void plain() {
      around.fail("plain");
    }

    @Async
    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator(name = "async")
    public void async() {
      around.fail("async");
    }

    @Async
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void called() {
      around.fail("called");
    }
  }

  @Test
  void aRunOnDemandHasTheDecoratorAndAnObservationAndADeferredCallKeepsItsExecutor() {
    runner
        .withUserConfiguration(OnDemand.class)
        .run(context -> {
          var around = context.getBean(Surroundings.class);
          var coordinator = context.getBean(NodeCoordinator.class);
          context.getBean(OnDemand.class).called();
          await().atMost(LONG).until(() -> !around.runs("called").isEmpty());

          for (var job : List.of("plain", "async")) {
            assertThat(coordinator.runNow(job).join().exceptionType())
                .isEqualTo(Failure.class.getName());
          }

          assertThat(around.runs("called"))
              .containsExactly(new How("task-", "system", null, "async"));
          assertThat(around.latest)
              .containsEntry(
                  "plain", new How("run-now-", "system", "tasks.scheduled.execution", null))
              .containsEntry("async", new How("task-", "system", null, null));
          assertThat(around.runs("plain")).as("what the error handler got").isEmpty();
        });
  }
}
