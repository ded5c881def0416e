package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import reactor.core.publisher.Mono;

/** Every shape of method that {@code @Scheduled} accepts works, or is refused at the start. */
@Tag("sockets")
class JobShapesTest {

  private static final String EACH_SECOND = "* * * * * *";
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Set<String> RAN = ConcurrentHashMap.newKeySet();

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withUserConfiguration(Scheduling.class)
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.coordinator.settle-time=0");

  @Configuration(proxyBeanMethods = false)
  @EnableScheduling
  @EnableAsync
  static class Scheduling {}

  interface Reports {
    String last();
  }

  static class Shapes {
    @Scheduled(cron = EACH_SECOND, zone = "Asia/Kathmandu")
    @RunOnCoordinator
    public int value() {
      return RAN.add("value") ? 1 : 2;
    }

    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    public Mono<Void> reactive() {
      return Mono.fromRunnable(() -> RAN.add("reactive"));
    }

    @Async
    @Scheduled(cron = "0/2 * * * * *")
    @Scheduled(cron = "1/2 * * * * *")
    @RunOnCoordinator
    public void async() {
      RAN.add("async");
    }
  }

  static class BesideAnInterface implements Reports {
    @Override
    public String last() {
      return "";
    }

    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    public void run() {
      RAN.add("beside an interface");
    }
  }

  static class Unguarded {
    @Scheduled(cron = EACH_SECOND)
    public void run() {
      RAN.add("at " + Instant.now().getEpochSecond());
    }
  }

  @BeforeEach
  void forget() {
    RAN.clear();
  }

  @Tag("long")
  @Test
  void theCoordinatorRunsEveryShape() {
    var all = List.of("value", "reactive", "async", "beside an interface");
    runner
        .withBean(Shapes.class)
        .withBean(BesideAnInterface.class)
        .run(context -> await().atMost(LONG).until(() -> RAN.containsAll(all)));
  }

  /** A due time that a later announcement covers does not run, but a call by hand does. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(classes = {ThreadPoolTaskScheduler.class, SimpleAsyncTaskScheduler.class})
  void everyShapeIsKnownByItsDueTime(Class<? extends TaskScheduler> scheduler) {
    runner
        .withBean("taskScheduler", scheduler)
        .withBean("shapes", Shapes.class)
        .withBean(Unguarded.class)
        .run(context -> {
          var coordinator = context.getBean(NodeCoordinator.class);
          await().atMost(LONG).until(coordinator::isCoordinator);
          var announced = ConcurrentHashMap.<String>newKeySet();
          for (var job : List.of("shapes.value", "shapes.reactive", "shapes.async")) {
            var later = Instant.now().plusSeconds(600);
            var election = coordinator.election().orElseThrow();
            election.runOnce(job, later, Runnable::run, () -> announced.add(job));
          }
          await().atMost(LONG).until(() -> announced.size() == 3);
          RAN.clear();
          await().atMost(LONG).until(() -> ticks() >= 1);
          RAN.clear();
          await().atMost(LONG).until(() -> ticks() >= 2);

          assertThat(RAN).allMatch(name -> name.startsWith("at "));
          await().atMost(LONG).until(() -> context.getBean(Shapes.class).value() > 0);
        });
  }

  /** A bean in Spring Cloud's refresh scope is created as late as a lazy one. */
  @Tag("long")
  @Test
  void aJobWhoseBeanIsCreatedAfterTheStartIsKnownByItsDueTime() {
    runner
        .withBean("shapes", Shapes.class, Shapes::new, bean -> bean.setLazyInit(true))
        .withBean(Unguarded.class)
        .run(context -> {
          var election = context.getBean(NodeCoordinator.class).election().orElseThrow();
          var later = Instant.now().plusSeconds(600);
          election.runOnce("shapes.value", later, Runnable::run, () -> RAN.add("announced"));
          await().atMost(LONG).until(() -> RAN.contains("announced"));

          context.getBean("shapes");
          await().atMost(LONG).until(() -> RAN.contains("reactive"));
          long before = ticks();
          await().atMost(LONG).until(() -> ticks() > before);

          assertThat(RAN).doesNotContain("value");
        });
  }

  private static long ticks() {
    return RAN.stream().filter(name -> name.startsWith("at ")).count();
  }

  @Test
  void elsewhereACallReturnsNothing() {
    runner
        .withPropertyValues("memberlist.coordinator.min-members=2")
        .withBean(Shapes.class)
        .run(context -> {
          var shapes = context.getBean(Shapes.class);

          assertThat(shapes.value()).isZero();
          assertThat(shapes.reactive().blockOptional()).isEqualTo(Optional.empty());
          assertThat(RAN).isEmpty();
        });
  }

  static class BesideAStaticJob extends BesideAnInterface {
    @Scheduled(fixedDelay = 10)
    static void everywhere() {
      RAN.add("everywhere");
    }
  }

  @Test
  void aStaticJobThatIsNotGuardedNeedsNoProxy() {
    runner
        .withBean(BesideAStaticJob.class)
        .run(context -> {
          assertThat(context).hasNotFailed();
          await().atMost(LONG).until(() -> RAN.contains("everywhere"));
        });
  }

  static class Batch {
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void send(List<String> items) {
      RAN.add("batch");
    }
  }

  @Test
  void aDeferredCallIsMadeAlthoughItsArgumentHasChanged() {
    runner
        .withPropertyValues("memberlist.auto-startup=false")
        .withBean(Batch.class)
        .run(context -> {
          var items = new ArrayList<String>();
          context.getBean(Batch.class).send(items);
          items.add("one more");

          context.getBean(MemberlistLifecycle.class).start();

          await().atMost(LONG).until(() -> RAN.contains("batch"));
        });
  }

  /** A native image cannot generate a class, so Spring must learn of the proxy ahead of time. */
  @Test
  void theProxyOfAJobIsKnownAheadOfTime() {
    var hints = new RuntimeHints();
    try (var context = new GenericApplicationContext()) {
      context.registerBean(
          RunOnCoordinatorPostProcessor.class, () -> new RunOnCoordinatorPostProcessor(() -> null));
      context.registerBean(OfAnInterface.class);
      context.refreshForAotProcessing(hints);
      var processor = (Object) context.getBean(RunOnCoordinatorPostProcessor.class);

      assertThat(hints.proxies().jdkProxyHints())
          .anyMatch(hint -> hint.getProxiedInterfaces().contains(TypeReference.of(Reports.class)));
      var ahead = (SmartInstantiationAwareBeanPostProcessor) processor;
      for (var bean : List.of(new Batch(), new BesideAnInterface(), new Unguarded())) {
        assertThat(ahead.determineBeanType(bean.getClass(), "bean"))
            .isEqualTo(ahead.postProcessAfterInitialization(bean, "bean").getClass());
      }
    }
  }

  static class OfAnInterface implements Reports {
    @Override
    @RunOnCoordinator(calledOnEveryInstance = true)
    public String last() {
      return "";
    }
  }

  static class Private {
    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    private void run() {}
  }

  static class Static {
    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    public static void run() {}
  }

  static class Final {
    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    public final void run() {}
  }

  static final class FinalClass {
    @Scheduled(cron = EACH_SECOND)
    @RunOnCoordinator
    public void run() {}
  }

  @ParameterizedTest
  @CsvSource({
    "Private, it is private",
    "Static, it is static",
    "Final, it is final",
    "FinalClass, its class is final"
  })
  void whatAProxyCannotInterceptIsRefused(String shape, String reason) throws Exception {
    runner
        .withBean(Class.forName(JobShapesTest.class.getName() + "$" + shape))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll("@RunOnCoordinator", shape, "run()", reason));
  }
}
