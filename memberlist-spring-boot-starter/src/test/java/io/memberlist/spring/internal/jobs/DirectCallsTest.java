package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.NodeJoinedEvent;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** A call that no scheduler makes runs somewhere, or the application does not start. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class DirectCallsTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final List<String> ran = new CopyOnWriteArrayList<>();

  @EnableScheduling
  static class Scheduling {}

  private static ApplicationContextRunner bare(String name) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.name=" + name,
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0",
            "memberlist.coordinator.settle-time=0");
  }

  private static ApplicationContextRunner instance(String name) {
    return bare(name).withBean(Scheduling.class);
  }

  private ApplicationContextRunner billing(String name) {
    return instance(name).withBean("billing", Billing.class, () -> new Billing(name));
  }

  private static String[] joining(ApplicationContext other) {
    return new String[] {
      "memberlist.join.seeds=" + other.getBean(Memberlist.class).localNode().addressText(),
      "memberlist.join.fail-fast=true",
      "memberlist.coordinator.settle-time=1s"
    };
  }

  private static void awaitCoordinator(String name, ApplicationContext context) {
    var coordinator = context.getBean(MemberlistCoordinator.class);
    await().atMost(LONG).until(() -> coordinator.current().equals(Optional.of(name)));
  }

  static class Consumer {
    @RunOnCoordinator
    public void work(int order) {}
  }

  static class OneTime {
    @Scheduled(initialDelay = 1)
    @RunOnCoordinator
    public void work() {}
  }

  static class AtStartup {
    @EventListener(ContextRefreshedEvent.class)
    @RunOnCoordinator
    public void work() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Consumer.class, OneTime.class, AtStartup.class})
  void aMethodWhoseCallsCouldBeLostIsRefused(Class<?> bean) {
    instance("a")
        .withBean(bean)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining(bean.getSimpleName() + ".work()")
                .hasMessageContaining("calledOnEveryInstance = true"));
  }

  class Listeners {
    @EventListener
    @RunOnCoordinator
    public void joined(NodeJoinedEvent event) {
      ran.add("joined");
    }

    @EventListener(CoordinatorGrantedEvent.class)
    @RunOnCoordinator
    public void granted() {
      ran.add("granted");
    }

    @Scheduled(initialDelay = 1)
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void soon() {
      ran.add("soon");
    }
  }

  @Test
  void whatTheCoordinatorGetsTooRuns() {
    instance("a")
        .withBean(Listeners.class, Listeners::new)
        .run(context ->
            await()
                .atMost(LONG)
                .until(() -> ran.containsAll(List.of("joined", "granted", "soon"))));
  }

  class Billing {
    private final String instance;

    Billing(String instance) {
      this.instance = instance;
    }

    @Scheduled(cron = "${bill:0 0 0 30 2 *}")
    @RunOnCoordinator
    public Optional<String> bill() {
      ran.add(instance);
      return Optional.of("billed");
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"0 0 0 30 2 *", "-"})
  void aCallOfAJobRunsAtOnceOnItsHolderAndGoesThereFromElsewhere(
      String callersCron, CapturedOutput output) {
    billing("holder")
        .run(holder -> {
          awaitCoordinator("holder", holder);
          assertThat(holder.getBean(Billing.class).bill()).contains("billed");

          billing("caller")
              .withPropertyValues(joining(holder))
              .withPropertyValues("bill=" + callersCron)
              .run(caller -> {
                assertThat(caller.getBean(Billing.class).bill()).isEmpty();

                await().atMost(LONG).until(() -> ran.size() == 2);
                assertThat(ran).containsOnly("holder");
                assertThat(output).doesNotContain("are skipped elsewhere");
              });
        });
  }

  static class EarlyCaller {
    EarlyCaller(Billing billing) {
      assertThat(billing.bill()).isEmpty();
    }
  }

  @Test
  void aCallOfAJobBeforeTheNodeHasStartedRunsAfterwards(CapturedOutput output) {
    billing("a")
        .withBean(EarlyCaller.class)
        .run(context -> await().atMost(LONG).until(() -> ran.equals(List.of("a"))));

    assertThat(output).doesNotContain("are skipped elsewhere");
  }

  /** Calls the job at a moment when Spring has scheduled some tasks, but not yet the job's. */
  record CallerAmidScheduling(Billing billing) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addTriggerTask(
          () -> {},
          context -> {
            billing.bill();
            return null;
          });
    }
  }

  @Tag("long")
  @Test
  void aCallWhileSpringIsSchedulingItsTasksGoesToTheHolder(CapturedOutput output) {
    billing("holder")
        .run(holder -> {
          awaitCoordinator("holder", holder);
          billing("caller")
              .withPropertyValues(joining(holder))
              .withBean(CallerAmidScheduling.class)
              .run(caller -> {
                assertThat(output).doesNotContain("are skipped elsewhere");
                await().atMost(LONG).until(() -> ran.equals(List.of("holder")));
              });
        });
  }

  @Tag("long")
  @Test
  void aJobThatNobodySchedulesRunsOnTheInstanceThatCallsIt(CapturedOutput output) {
    billing("first")
        .withPropertyValues("bill=-")
        .run(first -> {
          awaitCoordinator("first", first);
          billing("second")
              .withPropertyValues(joining(first))
              .withPropertyValues("bill=-")
              .withBean(EarlyCaller.class)
              .run(second -> {
                await().atMost(LONG).until(() -> !ran.isEmpty());

                assertThat(second.getBean(Billing.class).bill()).isPresent();
                assertThat(first.getBean(Billing.class).bill()).isPresent();

                assertThat(ran).containsExactly("second", "second", "first");
                assertThat(output).doesNotContain("are skipped elsewhere");
              });
        });
  }

  private static long lines(CapturedOutput output, String text) {
    return output.getAll().lines().filter(line -> line.contains(text)).count();
  }

  /** Hides from the starter which method a task calls. */
  static class OwnProcessor extends ScheduledAnnotationBeanPostProcessor {
    @Override
    protected Runnable createRunnable(Object target, Method method, String qualifier) {
      return super.createRunnable(target, method, qualifier)::run;
    }
  }

  @Test
  void theTicksOfATaskThatIsNotRecognisedAreNotForwarded(CapturedOutput output) {
    bare("a")
        .withBean(OwnProcessor.class)
        .withBean("billing", Billing.class, () -> new Billing("a"))
        .withPropertyValues("bill=* * * * * *")
        .run(context -> await().atMost(LONG).until(() -> ran.size() > 1));

    assertThat(lines(output, "cannot be told from others")).isOne();
  }

  /** Replaces the starter's wrapper of the scheduler. */
  @AutoConfiguration(after = MemberlistCoordinatorAutoConfiguration.class)
  static class SchedulerLibrary {
    @Bean
    SchedulingConfigurer ownScheduler(ThreadPoolTaskScheduler scheduler) {
      return tasks -> tasks.setTaskScheduler(scheduler);
    }
  }

  @Test
  void theTicksOfASchedulerThatIsNotWrappedAreNotForwarded(CapturedOutput output) {
    billing("a")
        .withConfiguration(AutoConfigurations.of(SchedulerLibrary.class))
        .withBean(ThreadPoolTaskScheduler.class)
        .withPropertyValues("bill=* * * * * *")
        .run(context -> await().atMost(LONG).until(() -> ran.size() > 1));

    assertThat(lines(output, "cannot be told from others")).isOne();
  }

  class Report {
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void send() {
      ran.add("report");
    }
  }

  @Tag("long")
  @Test
  void workOfRunOnceRunsAlthoughTheCoordinatorHasNoJobs() {
    bare("web")
        .run(web ->
            bare("worker")
                .withPropertyValues(joining(web))
                .run(worker -> {
                  var coordinator = worker.getBean(MemberlistCoordinator.class);

                  coordinator.runOnce("export", Instant.now(), () -> ran.add("worker"));

                  await().atMost(LONG).until(() -> ran.equals(List.of("worker")));
                  assertThat(coordinator.current()).contains("web");
                }));
  }

  @Tag("long")
  @Test
  void aMethodThatTheCoordinatorLacksRunsOnAnInstanceThatHasIt() {
    billing("web")
        .run(web -> {
          awaitCoordinator("web", web);
          instance("worker")
              .withPropertyValues(joining(web))
              .withBean(Report.class, Report::new)
              .run(worker -> {
                awaitCoordinator("web", worker);
                await()
                    .atMost(LONG)
                    .until(() -> {
                      worker.getBean(Report.class).send();
                      return ran.contains("report");
                    });
              });
        });
  }
}
