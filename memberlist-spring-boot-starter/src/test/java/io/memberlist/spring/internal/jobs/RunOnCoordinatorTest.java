package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.EventOrigin;
import io.memberlist.spring.event.MessageReceivedEvent;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.InstanceState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Methods that only the coordinator runs. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class RunOnCoordinatorTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withUserConfiguration(Jobs.class)
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.coordinator.settle-time=10ms");

  /** Where the annotation may stand as well. */
  interface Guarded {
    @RunOnCoordinator(calledOnEveryInstance = true)
    void once();
  }

  static class Job {
    private final AtomicInteger guarded = new AtomicInteger();
    private final AtomicInteger free = new AtomicInteger();

    @Scheduled(fixedDelay = 10)
    @RunOnCoordinator
    public void guarded() {
      guarded.incrementAndGet();
    }

    @Scheduled(fixedDelay = 10)
    public void free() {
      free.incrementAndGet();
    }

    public void count() {
      guarded.incrementAndGet();
    }

    public int guardedRuns() {
      return guarded.get();
    }

    public int freeRuns() {
      return free.get();
    }
  }

  static class Nightly extends Job {}

  @Configuration(proxyBeanMethods = false)
  @EnableScheduling
  static class Jobs {
    @Bean
    Job job() {
      return new Job();
    }

    @Bean
    Nightly nightly() {
      return new Nightly();
    }

    @Bean
    Guarded once(Job job) {
      return job::count;
    }
  }

  @Test
  void scheduledMethodsWaitForTheCoordinator() {
    runner
        .withPropertyValues("memberlist.coordinator.min-members=2")
        .run(context -> {
          var job = context.getBean("job", Job.class);
          await().atMost(LONG).until(() -> job.freeRuns() > 3);
          context.getBean(Guarded.class).once();

          assertThat(job.guardedRuns()).isZero();
        });
  }

  @Test
  void theCoordinatorRunsThemInheritedOnesToo() {
    runner.run(context -> {
      await().atMost(LONG).until(() -> context.getBean("job", Job.class).guardedRuns() > 0);
      await().atMost(LONG).until(() -> context.getBean(Nightly.class).guardedRuns() > 0);
    });
  }

  /** A bean of that type owns the metadata, too. */
  static class OwnMetadata implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return Tags.encode(Map.of("version", "7"));
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnNode {
    @Bean(destroyMethod = "shutdown")
    Memberlist memberlist() {
      return Memberlist.create(
          Config.local().name("own").bindAddr("127.0.0.1").bindPort(0).build());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "memberlist.discovery.register=false",
        "memberlist.discovery.enabled=false",
        "memberlist.events.enabled=false",
        "memberlist.cluster-events.enabled=false"
      })
  void whatIsSwitchedOffElsewhereDoesNotStopThem(String property) {
    runner
        .withPropertyValues(property)
        .run(context ->
            await().atMost(LONG).until(() -> context.getBean("job", Job.class).guardedRuns() > 0));
  }

  @ParameterizedTest
  @ValueSource(classes = {OwnMetadata.class, OwnNode.class})
  void neitherDoMetadataOrANodeOfTheApplicationsOwn(Class<?> own) {
    runner
        .withPropertyValues("memberlist.events.enabled=false")
        .withUserConfiguration(own)
        .run(context ->
            await().atMost(LONG).until(() -> context.getBean("job", Job.class).guardedRuns() > 0));
  }

  /** Its second call would be a day later. */
  static class Daily {
    final AtomicInteger runs = new AtomicInteger();
    final AtomicInteger starts = new AtomicInteger();

    @Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
    @RunOnCoordinator
    public void daily() {
      runs.incrementAndGet();
    }

    @EventListener(ContextRefreshedEvent.class)
    @RunOnCoordinator(calledOnEveryInstance = true)
    public void atTheStart() {
      starts.incrementAndGet();
    }

    public List<Integer> counts() {
      return List.of(runs.get(), starts.get());
    }
  }

  @Test
  void aCallThatComesTooEarlyIsMadeUpForOnce() {
    runner
        .withPropertyValues("memberlist.coordinator.settle-time=300ms")
        .withBean(Daily.class)
        .run(context -> {
          var job = context.getBean(Daily.class);
          await().atMost(LONG).until(() -> job.counts().equals(List.of(1, 1)));
          assertThat(context.getBean(MemberlistCoordinator.class).isCoordinator()).isTrue();
        });
  }

  /** Listens to messages as well. */
  static class Forgotten extends Daily {
    @Async
    @EventListener
    void on(MessageReceivedEvent event) {}
  }

  @Test
  void whatNothingSwitchesOnIsSaidOnce(CapturedOutput output) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues("memberlist.auto-startup=false")
        .withBean(Forgotten.class)
        .withBean(Daily.class)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output.toString().lines().filter(line -> line.contains("@EnableScheduling")))
        .singleElement()
        .asString()
        .contains("Daily.daily never runs");
    assertThat(output).contains("@Async does nothing without @EnableAsync");
  }

  @Test
  void aMessageIsNoReasonToLookAtMembers() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues("memberlist.auto-startup=false")
        .run(context -> {
          var looks = new AtomicInteger();
          var node = Memberlist.of(Config.local().name("a").build());
          try (var coordinator =
              new NodeCoordinator(
                  () -> {
                    looks.incrementAndGet();
                    return Optional.of(node);
                  },
                  new MemberlistCoordinatorProperties(),
                  context.getBean(AnnouncedTags.class),
                  context.getBean(InstanceState.class),
                  context.getSourceApplicationContext())) {
            coordinator.election();
            assertThat(looks.getAndSet(0)).isPositive();
            var origin = new EventOrigin(node, 1, Instant.EPOCH);

            coordinator.onApplicationEvent(new MessageReceivedEvent(origin, new byte[] {1}));
            assertThat(looks).hasValue(0);
          }
        });
  }

  @Test
  void withoutAJobACallOrAListenerNothingIsLookedAt() {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues("memberlist.bind-addr=127.0.0.1", "memberlist.bind-port=0")
        .run(context -> {
          var publisher = context.getBean(MemberlistEventPublisher.class);
          assertThat(publisher.awaitDelivered(LONG)).isTrue();
          await() // for the end of those of other tests
              .atMost(LONG)
              .until(() ->
                  Thread.getAllStackTraces().keySet().stream()
                      .noneMatch(t -> t.getName().startsWith("memberlist-coordinator")));
        });
  }

  @Test
  void otherBeansStayAsTheyAre() {
    runner.run(context -> {
      assertThat(AopUtils.isAopProxy(context.getBean(Nightly.class))).isTrue();
      assertThat(AopUtils.isAopProxy(context.getBean(MemberlistCoordinator.class))).isFalse();
    });
  }
}
