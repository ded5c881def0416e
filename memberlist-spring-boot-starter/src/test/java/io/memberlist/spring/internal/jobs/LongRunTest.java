package io.memberlist.spring.internal.jobs;

import static io.memberlist.spring.internal.jobs.Replicas.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Job;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** An instance stops during a run that outlasts its hand-over and its membership. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
@Tag("boot")
class LongRunTest {

  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final CountDownLatch mayEnd = new CountDownLatch(1);
  private final CountDownLatch springWaits = new CountDownLatch(1);

  @EnableScheduling
  static class Scheduling {
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      var scheduler = new ThreadPoolTaskScheduler();
      scheduler.setAwaitTerminationSeconds(25); // So the run ends before the node shuts down.
      return scheduler;
    }

    @Bean
    DefaultLifecycleProcessor lifecycleProcessor(@Value("${patience:25000}") long millis) {
      var processor = new DefaultLifecycleProcessor();
      processor.setTimeoutForShutdownPhase(ExecutorConfigurationSupport.DEFAULT_PHASE, millis);
      return processor;
    }
  }

  class Invoices {
    @Value("${memberlist.name}")
    String instance;

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void send() {
      ran.add("invoices on " + instance);
    }
  }

  class Export {
    @Value("${memberlist.name}")
    String instance;

    @Autowired Invoices invoices;

    @Scheduled(fixedDelayString = "24h")
    @RunOnCoordinator(name = "export")
    public void run() {
      ran.add("export on " + instance);
      if (instance.equals("old")) {
        try {
          mayEnd.await();
          invoices.send();
        } catch (InterruptedException _) {
          ran.add("interrupted");
        }
      }
    }
  }

  /** Stops just before Spring waits for the scheduler. */
  class Probe implements SmartLifecycle {
    @Override
    public int getPhase() {
      return ExecutorConfigurationSupport.DEFAULT_PHASE + 1;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      springWaits.countDown();
    }

    @Override
    public boolean isRunning() {
      return true;
    }
  }

  private ApplicationContextRunner instance(String name) {
    return Replicas.named(name)
        .withPropertyValues("memberlist.coordinator.hand-over-timeout=0")
        .withUserConfiguration(Scheduling.class)
        .withBean(Invoices.class, Invoices::new)
        .withBean(Export.class, Export::new)
        .withBean(Probe.class, Probe::new);
  }

  /** Begins to close the old instance during its run, and passes on the new one's coordinator. */
  private void rollOut(String oldSetting, Consumer<MemberlistCoordinator> meanwhile) {
    instance("old")
        .withPropertyValues(oldSetting)
        .run(old -> {
          await(() -> ran.contains("export on old"));
          instance("new")
              .withPropertyValues(Replicas.seeds(old))
              .run(next -> {
                Replicas.awaitCoordinator("old", next);
                var closing = Thread.ofPlatform().start(old::close);
                springWaits.await();
                Replicas.awaitCoordinator("new", next);
                meanwhile.accept(next.getBean(MemberlistCoordinator.class));
                closing.join();
              });
        });
  }

  private static boolean hasExported(String instance, MemberlistCoordinator coordinator) {
    return coordinator.jobs().stream()
        .filter(job -> job.name().equals("export"))
        .map(Job::lastRun)
        .anyMatch(run -> run != null && run.instance().equals(instance));
  }

  @Test
  void aRunThatEndsCountsAndCanCallAnotherJob(CapturedOutput output) {
    rollOut(
        "patience=25000",
        next -> {
          mayEnd.countDown();
          await(() -> hasExported("old", next) && ran.size() > 1);
        });

    assertThat(ran).containsExactly("export on old", "invoices on new");
    assertThat(output).doesNotContain("WARN", "ERROR");
  }

  @Test
  void aRunThatSpringInterruptsIsRepeatedAfterItsEndEvenIfItThrowsNothing(CapturedOutput output) {
    rollOut("patience=1", next -> await(() -> hasExported("new", next)));

    assertThat(ran).containsExactly("export on old", "interrupted", "export on new");
    assertThat(output).contains("export is still running, which counts as interrupted");
  }
}
