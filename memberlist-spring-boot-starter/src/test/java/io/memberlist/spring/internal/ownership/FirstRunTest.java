package io.memberlist.spring.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.PeriodicTrigger;

/** A periodic method whose first run comes before the keys are divided. */
@Tag("sockets")
class FirstRunTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class,
                  MemberlistOwnershipAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.auto-startup=false",
              "memberlist.ownership.takeover-delay=0")
          .withBean(ThreadPoolTaskScheduler.class)
          .withBean(Daily.class);

  @EnableScheduling
  static class Daily implements SchedulingConfigurer {
    final List<String> runs = new CopyOnWriteArrayList<>();
    private final Ownership ownership;

    Daily(Ownership ownership) {
      this.ownership = ownership;
    }

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    void keys() {
      runs.add("key " + ownership.isMine("acme"));
    }

    @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
    void shards() {
      runs.add("shards " + ownership.shards("outbox", 2).mine());
    }

    @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    void other() {
      runs.add("other");
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addTriggerTask(
          () -> runs.add("trigger " + ownership.isMine("acme")),
          new PeriodicTrigger(Duration.ofDays(1)));
    }
  }

  static class Guarded {
    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void never() {}
  }

  private static List<String> runsBeforeTheStart(ApplicationContext context) {
    var runs = context.getBean(Daily.class).runs;
    await().atMost(LONG).until(() -> runs.size() == 4);
    assertThat(runs).containsExactlyInAnyOrder("key false", "shards []", "trigger false", "other");
    return runs;
  }

  /** Starts the node, and waits for the keys and for what the scheduler has to do by then. */
  private static void divideKeys(ApplicationContext context) {
    context.getBean(Memberlist.class).start();
    await().atMost(LONG).until(() -> context.getBean(Ownership.class).isMine("acme"));
    var idle = new CompletableFuture<Boolean>();
    var unused =
        context
            .getBean(ThreadPoolTaskScheduler.class)
            .schedule(() -> idle.complete(true), Instant.now());
    idle.join();
  }

  @Test
  void runsOnceMoreIfItHasAsked() {
    runner
        .withBean(Guarded.class)
        .run(context -> {
          var runs = runsBeforeTheStart(context);

          divideKeys(context);

          await().atMost(LONG).until(() -> runs.size() >= 7);
          assertThat(runs.subList(4, runs.size()))
              .containsExactlyInAnyOrder("key true", "shards [0, 1]", "trigger true");
        });
  }

  @Test
  void doesNotRunAgainOnceItIsCancelled() {
    runner.run(context -> {
      var runs = runsBeforeTheStart(context);
      context
          .getBean(ScheduledAnnotationBeanPostProcessor.class)
          .getScheduledTasks()
          .forEach(ScheduledTask::cancel);

      divideKeys(context);

      assertThat(runs).hasSize(4);
    });
  }
}
