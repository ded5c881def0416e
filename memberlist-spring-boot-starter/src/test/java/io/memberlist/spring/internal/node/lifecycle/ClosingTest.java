package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.metrics.Metric;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.cache.NoDatabase;
import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.events.EventLifecycleTest.Ears;
import io.memberlist.spring.internal.events.EventMember;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.jobs.NodeCoordinator;
import io.memberlist.spring.internal.node.access.Phases;
import io.memberlist.spring.internal.node.lifecycle.StartAndStopTest.Square;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.test.Peers;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.support.TransactionTemplate;

/** What an application relies on while its context closes, and its node outlives its work. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class ClosingTest {

  private final Peers peers = new Peers();
  private final EventMember other = new EventMember(peers.start("other", config -> config));
  private final String seed = other.node.localNode().addressText();
  private final List<Object> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> awaited = new CompletableFuture<>();

  private final ApplicationContextRunner withoutFeatures =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
          .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml"))
          .withPropertyValues(
              "memberlist.name=app",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.gossip-interval=10ms",
              "memberlist.join.seeds=" + seed,
              "memberlist.join.fail-fast=true",
              "memberlist.leave.propagation-delay=0");

  private final ApplicationContextRunner withEvents =
      withoutFeatures.withConfiguration(
          AutoConfigurations.of(
              MemberlistClusterEventsAutoConfiguration.class,
              MemberlistCacheEvictionAutoConfiguration.class));

  @AfterEach
  void end() {
    peers.close();
  }

  /** Completes {@link #awaited} when the next phase is the one in which Spring awaits tasks. */
  private ApplicationContextRunner withSignal(ApplicationContextRunner runner) {
    return runner
        .withBean(
            Moment.Phase.class,
            () -> new Moment.Phase(Moment.EXECUTORS + 1, () -> {}, () -> awaited.complete(null)))
        .withBean("taskScheduler", ThreadPoolTaskScheduler.class);
  }

  @Test
  void aTransactionThatPublishesBeforeTheStopAndCommitsDuringItSendsItsEvent() {
    var published = new CompletableFuture<String>();
    var ears = new Ears();

    withSignal(withEvents)
        .withBean(Ears.class, () -> ears)
        .run(context -> {
          var publisher = context.getBean(ClusterEventPublisher.class);
          Runnable work =
              () ->
                  new TransactionTemplate(new NoDatabase())
                      .executeWithoutResult(status -> {
                        published.complete(publisher.publish(note(1)));
                        awaited.join();
                      });
          context.getBean(ThreadPoolTaskScheduler.class).execute(work);
          published.join();
        });

    await().until(() -> other.heard().equals(List.of(1)));
    assertThat(ears.heard).containsExactly(1);
  }

  @EnableScheduling
  static class LongJob {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    volatile Runnable work;

    @Scheduled(fixedDelay = 50)
    @RunOnCoordinator
    public void run() {
      if (work != null && begun.complete(null)) {
        work.run();
      }
    }
  }

  @Test
  void aGuardedJobThatOutlastsTheHandOverStillPublishes() {
    var job = new LongJob();

    withSignal(withEvents)
        .withClassLoader(getClass().getClassLoader()) // The job needs a proxy.
        .withBean(RecordClusterEventCodec.class)
        .withConfiguration(AutoConfigurations.of(MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=shop",
            "memberlist.coordinator.settle-time=0",
            "memberlist.coordinator.hand-over-timeout=100ms")
        .withBean("job", LongJob.class, () -> job)
        .run(context -> {
          var publisher = context.getBean(ClusterEventPublisher.class);
          job.work =
              () -> {
                awaited.join();
                new TransactionTemplate(new NoDatabase())
                    .executeWithoutResult(status -> publisher.publish(note(1)));
              };
          await().until(job.begun::isDone);
        });

    await().until(() -> other.heard().equals(List.of(1)));
  }

  /** Otherwise a successor would hear of the last due times only after the background work. */
  @Test
  void theDueTimesSinceTheHandOverAreSettledBeforeSpringWaitsForBackgroundWork() {
    var coordinator = new AtomicReference<NodeCoordinator>();
    Runnable lastDueTime =
        () ->
            coordinator
                .get()
                .election()
                .orElseThrow()
                .runOnce("job", Instant.now(), Runnable::run, () -> {});
    Runnable work = () -> calls.add(await().until(coordinator.get()::skipped, count -> count > 0));

    withoutFeatures
        .withConfiguration(AutoConfigurations.of(MemberlistCoordinatorAutoConfiguration.class))
        .withPropertyValues("spring.application.name=shop", "memberlist.coordinator.settle-time=0")
        .withBean(
            "scheduler",
            Moment.Phase.class,
            () -> new Moment.Phase(Phases.LIFECYCLE - 1, () -> {}, lastDueTime))
        .withBean(
            "worker", Moment.Phase.class, () -> new Moment.Phase(Moment.EXECUTORS, () -> {}, work))
        .run(context -> {
          coordinator.set(context.getBean(NodeCoordinator.class));
          await().until(coordinator.get()::isCoordinator);
        });

    assertThat(calls).containsExactly(1L);
  }

  @Test
  void theMemberListStaysCurrentWithoutAnyFeatureAndNoDelegateHearsOfIt() {
    var delegate =
        new EventDelegate() {
          @Override
          public void notifyJoin(Node node) {
            calls.add(node.name());
          }
        };
    var members = new ArrayList<String>();

    Moment.EXECUTOR_THAT_AWAITS_TERMINATION
        .addTo(
            withoutFeatures.withBean(EventDelegate.class, () -> delegate),
            beans -> {
              var node = beans.getBean(Memberlist.class);
              return () -> {
                // The newcomer's rumour is gossiped to departed members for a short time only.
                other.node.forget("app");
                peers.join("newcomer", seed);
                await().until(() -> node.node("newcomer").isPresent());
                node.members().forEach(member -> members.add(member.name()));
              };
            })
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(members).containsExactlyInAnyOrder("other", "newcomer");
    assertThat(calls).containsExactly("app", "other");
  }

  class Squares {
    @ClusterRequestHandler
    Integer square(Square square) {
      calls.add(square.number());
      return square.number() * square.number();
    }
  }

  @Test
  void listenersGetWhatIsDueBeforeTheFirstBeanIsDestroyedAndNothingAfter(CapturedOutput output) {
    var ears = new Ears();
    var heardAtFirstDestruction = new ArrayList<Object>();
    var runner =
        Moment.STOP_OF_A_LIFECYCLE_BEAN.addTo(
            // Others go on sending to an instance that does not leave.
            withEvents
                .withBean(Ears.class, () -> ears)
                .withPropertyValues("memberlist.leave.enabled=false"),
            beans -> {
              var publisher = beans.getBean(ClusterEventPublisher.class);
              return () -> IntStream.range(0, 1000).forEach(n -> publisher.publish(note(n)));
            });

    runner.run(context -> {
      var publisher = context.getBean(ClusterEventPublisher.class);
      DisposableBean first =
          () -> {
            heardAtFirstDestruction.addAll(ears.heard);
            publisher.publish(note(-1));
            other.events.publish(note(-2));
            await().until(() -> other.heard().containsAll(List.of(-1, -2)));
            await().until(() -> other.node.statistics().get(Metric.CHANNEL_BACKLOG) == 0);
          };
      context
          .getSourceApplicationContext(GenericApplicationContext.class)
          .registerBean("first", DisposableBean.class, () -> first);
      context.getBean("first");
    });

    assertThat(heardAtFirstDestruction).hasSize(1000);
    assertThat(ears.heard).isEqualTo(heardAtFirstDestruction);
    assertThat(other.heard()).contains(-1);
    assertThat(output).contains("go only to other instances").doesNotContain("stopped before its");
  }

  /** A destroyed cache may fail. An instance that does not leave gets evictions to the end. */
  @Test
  void noEvictionIsAppliedOnceBeansAreDestroyed() {
    var caching =
        withEvents
            .withClassLoader(getClass().getClassLoader()) // The caches need proxies.
            .withPropertyValues(
                "spring.application.name=shop",
                "memberlist.cache-eviction.enabled=true",
                "memberlist.leave.enabled=false")
            .withUserConfiguration(StartAndStopTest.Caches.class);

    caching
        .withPropertyValues("memberlist.name=sender")
        .run(sender ->
            Moment.PRE_DESTROY
                .addTo(
                    caching,
                    beans -> {
                      var prices = beans.getBean(CacheManager.class).getCache("prices");
                      var counts = beans.getBean(ClusterEvents.class).counts();
                      return () -> {
                        prices.get("tea", () -> 3);
                        sender.getBean(CacheManager.class).getCache("prices").evict("tea");
                        await().until(() -> counts.get(Outcome.RECEIVED) == 1);
                        LateShutdown.awaitHandlers(
                            beans.getBean(Memberlist.class), Duration.ofMinutes(1));
                        calls.add(prices.get("tea", Integer.class));
                      };
                    })
                .run(context ->
                    await().until(() -> sender.getBean(Memberlist.class).node("app").isPresent())));

    assertThat(calls).containsExactly(3);
  }

  /** An instance that does not leave is still asked, also by itself. */
  @Test
  void noRequestHandlerIsCalledOnceBeansAreDestroyed() {
    var runner =
        withoutFeatures
            .withConfiguration(AutoConfigurations.of(MemberlistRequestsAutoConfiguration.class))
            .withPropertyValues(
                "spring.application.name=shop",
                "memberlist.leave.enabled=false",
                "memberlist.trusted-network=true")
            .withBean(Squares.class, Squares::new);

    Moment.PRE_DESTROY
        .addTo(
            runner,
            beans -> {
              var requests =
                  beans.getBean(ClusterRequests.class).withTimeout(Duration.ofMillis(200));
              return () -> calls.add(requests.askAll(new Square(2)).join().values().keySet());
            })
        .run(context -> context.getBean(ClusterRequests.class).askAll(new Square(1)).join());

    assertThat(calls).containsExactly(1, Set.of());
  }

  @Test
  void theLastInstanceAsksNobodyAtItsStopWithoutAWarning(CapturedOutput output) {
    Moment.STOP_OF_A_LIFECYCLE_BEAN
        .addTo(
            withoutFeatures
                .withConfiguration(AutoConfigurations.of(MemberlistRequestsAutoConfiguration.class))
                .withPropertyValues(
                    "spring.application.name=shop", "memberlist.trusted-network=true"),
            beans -> {
              var requests = beans.getBean(ClusterRequests.class);
              return () -> calls.add(requests.askAll(new Square(2)).join().all());
            })
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(calls).containsExactly(List.of());
    assertThat(output).doesNotContain("no member announces");
  }

  @Test
  void theWatcherOfAnOwnChannelHearsOfTheStopOnceAndBeforeItsBeanIsDestroyed() {
    var watcher =
        new NodeWatcher() {
          @Override
          public void stopping() {
            calls.add("stopping");
          }
        };

    Moment.PRE_DESTROY
        .addTo(
            withoutFeatures,
            beans -> {
              beans.getBean(Memberlist.class).channel("own", ChannelHandler.NONE).watch(watcher);
              return () -> calls.add("destroyed");
            })
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(calls).containsExactly("stopping", "destroyed");
  }

  @Test
  void theStoppedEventIsTheLastAndComesAfterTheLeave() {
    ApplicationListener<MemberlistEvent> listener =
        new ApplicationListener<>() {
          @Override
          public void onApplicationEvent(MemberlistEvent event) {
            calls.add(event.getClass());
          }
        };

    withoutFeatures
        .withInitializer(context -> context.addApplicationListener(listener))
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(calls).endsWith(NodeLeftEvent.class, MemberlistStoppedEvent.class);
  }

  @Test
  void thePortIsFreeAfterACloseAndAfterAFailedStart() throws Exception {
    var address = new AtomicReference<InetSocketAddress>();
    withEvents.run(context -> address.set(context.getBean(Memberlist.class).localNode().address()));
    new DatagramSocket(address.get()).close();

    Runnable failure =
        () -> {
          throw new IllegalStateException("after the node");
        };
    withEvents
        .withPropertyValues("memberlist.bind-port=" + address.get().getPort())
        .withBean(Moment.Phase.class, () -> new Moment.Phase(Integer.MAX_VALUE, failure, () -> {}))
        .run(context -> assertThat(context).getFailure().hasRootCauseMessage("after the node"));
    new DatagramSocket(address.get()).close();
  }
}
