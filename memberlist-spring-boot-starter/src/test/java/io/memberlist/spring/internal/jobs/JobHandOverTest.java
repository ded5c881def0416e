package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.InstanceState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** What Spring adds to a hand-over: its scheduler, its shutdown, and its names. */
@Tag("sockets")
class JobHandOverTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String NEW_YEAR = "0 0 0 1 1 *";

  private final List<String> ran = new CopyOnWriteArrayList<>();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class, MemberlistCoordinatorAutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.coordinator.settle-time=0");

  private static NodeCoordinator acting(ApplicationContext context) {
    var coordinator = context.getBean(NodeCoordinator.class);
    await().atMost(LONG).until(coordinator::isCoordinator);
    return coordinator;
  }

  private static String seeds(ApplicationContext context) {
    return "memberlist.join.seeds=" + context.getBean(Memberlist.class).localNode().addressText();
  }

  @EnableScheduling
  @EnableAsync
  static class Scheduling {}

  class Yearly {
    @Scheduled(cron = NEW_YEAR, zone = "UTC")
    @RunOnCoordinator
    public void run() {
      ran.add("plain");
    }

    @Scheduled(cron = NEW_YEAR, zone = "UTC")
    @RunOnCoordinator
    public Mono<Void> reactive() {
      return Mono.fromRunnable(() -> ran.add("reactive"));
    }

    @Async
    @Scheduled(cron = NEW_YEAR, zone = "UTC")
    @RunOnCoordinator
    public void async() {
      ran.add("async");
    }
  }

  @Tag("long")
  @Test
  void aNewcomerRunsDueTimesFromBeforeItsStart() {
    var due = Instant.parse("2020-01-01T00:00:00Z");
    var newcomer =
        runner
            .withPropertyValues("memberlist.name=new", "memberlist.coordinator.settle-time=1h")
            .withBean(Scheduling.class)
            .withBean("yearly", Yearly.class, Yearly::new);
    runner.run(old -> {
      var election = acting(old).election().orElseThrow();
      var job = election.call("long", Coordinator.Turn::close).orElseThrow();
      var unused = election.handOver();
      for (var name : List.of("yearly.run", "yearly.reactive", "yearly.async")) {
        election.runOnce(name, due, Runnable::run, () -> ran.add("on the old one"));
      }

      newcomer
          .withPropertyValues(seeds(old))
          .run(context -> {
            job.close();
            await().atMost(LONG).until(() -> ran.size() >= 3);
            assertThat(acting(context).skipped()).isZero();
          });
    });

    assertThat(ran).containsExactlyInAnyOrder("plain", "reactive", "async");
  }

  record Exports(MemberlistCoordinator coordinator) {}

  @Test
  void aFirstCallAfterTheOthersHaveStoppedDoesNotRepeatTheirRun() {
    var due = Instant.now();
    var instance = runner.withBean(Exports.class);
    instance
        .withPropertyValues("memberlist.name=old")
        .run(old -> {
          acting(old).runOnce("export", due, () -> ran.add("old"));
          await().atMost(LONG).until(() -> ran.contains("old"));
          instance
              .withPropertyValues("memberlist.name=new", seeds(old))
              .run(context -> {
                var late = context.getBean(Exports.class).coordinator();
                await().atMost(LONG).until(() -> late.peek().equals(Optional.of("old")));
                old.close();

                acting(context).runOnce("export", due, () -> ran.add("again"));
                late.runOnce("export", due.plusMillis(1), () -> ran.add("next"));

                await().atMost(LONG).until(() -> ran.contains("next"));
              });
        });
    assertThat(ran).containsExactly("old", "next");
  }

  class EverySecond {
    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    public void run() {}

    /** Keeps the scheduler's only thread for more than two due times. */
    @Scheduled(initialDelay = 0)
    public void block() {
      var end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusMillis(2100);
      await().atMost(LONG).until(() -> Instant.now().isAfter(end));
    }
  }

  @Tag("long")
  @Test
  void dueTimesThatTheSchedulerLeavesOutAreCounted() {
    runner
        .withBean(Scheduling.class)
        .withBean(EverySecond.class, EverySecond::new)
        .run(context -> await().atMost(LONG).until(() -> acting(context).skipped() > 0));
  }

  /** It stops before the coordinator does, and may take long. */
  static class Consumer implements SmartLifecycle {
    final CompletableFuture<Boolean> whenClosed = new CompletableFuture<>();
    final CompletableFuture<Boolean> whenStopped = new CompletableFuture<>();
    private final NodeCoordinator coordinator;

    Consumer(NodeCoordinator coordinator) {
      this.coordinator = coordinator;
    }

    @EventListener(ContextClosedEvent.class)
    void closed() {
      whenClosed.complete(coordinator.isCoordinator());
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      await().until(() -> !coordinator.isCoordinator());
      whenStopped.complete(false);
    }

    @Override
    public boolean isRunning() {
      return true;
    }
  }

  @Test
  void theRoleEndsWithTheSchedulerButAfterTheApplicationsListeners() {
    runner
        .withBean(Consumer.class)
        .withBean(Yearly.class, Yearly::new)
        .run(context -> {
          acting(context);
          var consumer = context.getBean(Consumer.class);

          context.getSourceApplicationContext().close();

          assertThat(consumer.whenClosed).isCompletedWithValue(true);
          assertThat(consumer.whenStopped).isCompletedWithValue(false);
        });
  }

  private static NodeCoordinator another(ApplicationContext context, int minMembers) {
    var properties = new MemberlistCoordinatorProperties();
    properties.setSettleTime(Duration.ZERO);
    properties.setMinMembers(minMembers);
    var own = new GenericApplicationContext(context);
    own.refresh();
    return new NodeCoordinator(
        () -> Optional.of(context.getBean(Memberlist.class)),
        properties,
        context.getBean(AnnouncedTags.class),
        context.getBean(InstanceState.class),
        own);
  }

  @Test
  void aSecondCoordinatorOnTheNodeHasItsOwnSettings() {
    runner.run(context -> {
      var bean = acting(context);
      try (var like = another(context, 1);
          var strict = another(context, 2)) {
        await().atMost(LONG).until(like::isCoordinator);
        assertThat(strict.isCoordinator()).isFalse();
      }
      assertThat(bean.isCoordinator()).isTrue();
    });
  }

  /** An unset variable, as in {@code service-id: ${SERVICE_ID:}}, leaves the property blank. */
  @Test
  void applicationsWithABlankServiceIdEachHaveACoordinator() {
    var blank =
        runner.withPropertyValues(
            "memberlist.discovery.service-id=", "memberlist.discovery.register=false");
    blank
        .withPropertyValues("memberlist.name=a", "spring.application.name=orders")
        .run(orders -> {
          acting(orders);
          blank
              .withPropertyValues("spring.application.name=billing", seeds(orders))
              .run(billing -> {
                var node = billing.getBean(Memberlist.class);
                await().atMost(LONG).until(() -> node.numMembers() == 2);
                assertThat(node.localNode().tags()).containsEntry(ServiceTags.APP, "billing");
                acting(billing);
              });
        });
  }
}
