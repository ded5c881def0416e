package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.RunOnCoordinator;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import reactor.core.publisher.Mono;

/** What becomes of a job when Spring creates and destroys its bean. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class JobCallbacksTest {

  private static final String YEARLY = "0 0 0 1 1 *";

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
              "memberlist.auto-startup=false");

  @EnableScheduling
  static class Scheduling {}

  static class Loads {
    @PostConstruct
    @Scheduled(cron = YEARLY)
    @RunOnCoordinator
    public void load() {}
  }

  static class LoadsWithoutSchedule {
    @PostConstruct
    @RunOnCoordinator
    public void load() {}
  }

  static class Flushes {
    @PreDestroy
    @Scheduled(cron = YEARLY)
    @RunOnCoordinator
    public void flush() {}
  }

  static class Initializes implements InitializingBean {
    @Override
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void afterPropertiesSet() {}
  }

  static class Disposes implements DisposableBean {
    @Override
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void destroy() {}
  }

  static class Opens {
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void open() {}
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Loads.class,
        LoadsWithoutSchedule.class,
        Flushes.class,
        Initializes.class,
        Disposes.class,
        Opens.class
      })
  void aGuardedMethodThatSpringCallsWithoutTheProxyIsRefused(Class<?> type) {
    runner
        .withInitializer(context ->
            ((GenericApplicationContext) context)
                .registerBean(
                    "feed",
                    type,
                    bean -> bean.setInitMethodName(type == Opens.class ? "open" : null)))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(type.getSimpleName() + ".", "without the proxy"));
  }

  record CallsAnotherBeansJob(Guarded jobs) {
    @PostConstruct
    void start() {
      jobs.twice();
    }
  }

  static class CallsItsOwnJob extends Guarded {
    @PostConstruct
    void start() {
      twice();
    }
  }

  @Test
  void aSeparateInitMethodMayCallAJob() {
    runner
        .withBean(CallsItsOwnJob.class)
        .withBean(CallsAnotherBeansJob.class)
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void nothingIsRefusedWhileTheStarterIsOff() {
    runner
        .withPropertyValues("memberlist.enabled=false")
        .withBean(Loads.class)
        .run(context -> assertThat(context).hasNotFailed());
  }

  static class Named {
    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "${jobs.name}")
    public void variable() {}

    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "billing")
    public void constant() {}
  }

  @Test
  void aPlaceholderInAJobsNameIsWarnedOfOnce(CapturedOutput output) {
    runner
        .withPropertyValues("jobs.name=export")
        .withBean("exports", Named.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output.toString().lines().filter(line -> line.contains("is not resolved")))
        .singleElement()
        .asString()
        .contains("WARN", "'exports'", "${jobs.name}");
  }

  static class Plain {
    @Scheduled(cron = YEARLY)
    public void cron() {}
  }

  static class Guarded {
    @Scheduled(cron = YEARLY)
    @Scheduled(fixedRate = 3_600_000, initialDelay = 3_600_000)
    @RunOnCoordinator
    public void twice() {}

    @Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
    @RunOnCoordinator
    public Mono<Void> reactive() {
      return Mono.empty();
    }
  }

  static class BesideAJobThatIsOff extends Plain {
    @Scheduled(cron = "-")
    @RunOnCoordinator
    public void off() {}
  }

  static class BesideAGuardedCall extends Plain {
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void called() {}
  }

  /** Spring Cloud's refresh scope destroys its beans as this scope does. */
  @ParameterizedTest
  @ValueSource(
      classes = {Plain.class, Guarded.class, BesideAJobThatIsOff.class, BesideAGuardedCall.class})
  void afterARefreshOnlyTheNewBeanHasTasks(Class<?> type) {
    var destructions = new ArrayList<Runnable>();
    var scope =
        new SimpleThreadScope() {
          @Override
          public void registerDestructionCallback(String name, Runnable callback) {
            destructions.add(callback);
          }
        };
    runner
        .withInitializer(context -> {
          context.getBeanFactory().registerScope("refreshed", scope);
          ((GenericApplicationContext) context)
              .registerBean("export", type, bean -> bean.setScope("refreshed"));
        })
        .run(context -> {
          var holder = context.getBean(ScheduledTaskHolder.class);
          context.getBean("export");
          var old = List.copyOf(holder.getScheduledTasks());

          destructions.forEach(Runnable::run);
          scope.remove("export");
          context.getBean("export");

          assertThat(old).isNotEmpty().allMatch(task -> task.nextExecution() == null);
          assertThat(holder.getScheduledTasks())
              .hasSameSizeAs(old)
              .allMatch(task -> task.nextExecution() != null);
        });
  }
}
