package io.memberlist.spring.internal.jobs;

import static io.memberlist.spring.internal.jobs.Replicas.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** An error that escapes the scheduler's error handler ends a task for good. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
@Tag("boot")
class DeadTaskTest {

  private static final List<String> RAN = new CopyOnWriteArrayList<>();
  private static final AtomicBoolean HEAP_IS_FULL = new AtomicBoolean();

  @EnableScheduling
  static class Scheduling {
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      var scheduler = new ThreadPoolTaskScheduler();
      scheduler.setErrorHandler(failure -> {
        throw new OutOfMemoryError("while logging");
      });
      return scheduler;
    }
  }

  static class Jobs {
    @Value("${memberlist.name}")
    String instance;

    void work() {
      if (HEAP_IS_FULL.get() && instance.equals("a")) {
        throw new OutOfMemoryError("in the job");
      }
      RAN.add(instance);
    }

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator(name = "on demand")
    public void never() {}
  }

  static class Cron extends Jobs {
    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    public void run() {
      work();
    }
  }

  static class Delay extends Jobs {
    @Scheduled(fixedDelay = 50)
    @RunOnCoordinator
    public void run() {
      work();
    }
  }

  static class Rate extends Jobs {
    @Scheduled(fixedRate = 50)
    @RunOnCoordinator
    public void run() {
      work();
    }
  }

  private static ApplicationContextRunner instance(String name, Class<?> jobs) {
    return Replicas.named(name).withUserConfiguration(Scheduling.class).withBean("jobs", jobs);
  }

  @ParameterizedTest
  @ValueSource(classes = {Cron.class, Delay.class, Rate.class})
  void itsJobMovesAndOneThatIsNeverDueStays(Class<?> jobs, CapturedOutput output) {
    RAN.clear();
    HEAP_IS_FULL.set(false);
    instance("a", jobs)
        .run(a -> {
          await(() -> RAN.contains("a"));
          instance("b", jobs)
              .withPropertyValues(Replicas.seeds(a))
              .run(b -> {
                Replicas.awaitCoordinator("a", b);
                HEAP_IS_FULL.set(true);

                await(() -> RAN.contains("b"));
                var run = b.getBean(MemberlistCoordinator.class).runNow("on demand");
                assertThat(run.join().instance()).isEqualTo("a");
              });
        });

    assertThat(output.getAll()).containsOnlyOnce("The scheduler no longer runs");
  }
}
