package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.plain;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.MergeDelegate;
import io.memberlist.NoSeedReachableException;
import io.memberlist.NodeState;
import io.memberlist.join.Backoff;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.event.JoinAbandonedEvent;
import io.memberlist.spring.event.JoinFailedEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.internal.config.NodeNames;
import io.memberlist.spring.internal.node.Nodes;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.JoinStatus;
import io.memberlist.spring.internal.node.join.NotEnoughSeedsException;
import io.memberlist.spring.test.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/** Without a web server: start, join, leave, and start again. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class LifecycleTest {

  private final List<Memberlist> others = new ArrayList<>();

  @AfterEach
  void shutDown() {
    others.forEach(Memberlist::shutdown);
  }

  private Memberlist other(String name) {
    var node = plain(name);
    others.add(node);
    return node;
  }

  private static JoinStatus joining(ConfigurableApplicationContext context) {
    return context.getBean(JoinBoard.class).status();
  }

  @Test
  void thePhasesAreThoseOfTheContract() {
    runner()
        .run(context -> {
          assertThat(context.getBean(MemberlistLifecycle.class).getPhase()).isEqualTo(2147483135);
          assertThat(context.getBean(MemberlistShutdownLifecycle.class).getPhase())
              .isEqualTo(2147481087);
          assertThat(context.getBean(MemberlistEventPublisher.class).getPhase())
              .isEqualTo(2147480575);
        });
  }

  @Test
  void noLifecycleBeanDependsOnAnother() {
    runner()
        .run(context -> {
          var factory = context.getBeanFactory();
          for (var name : factory.getBeanNamesForType(SmartLifecycle.class)) {
            if (name.startsWith("memberlist")) {
              assertThat(factory.getDependentBeans(name))
                  .as("beans that depend on " + name)
                  .isEmpty();
            }
          }
          assertThat(context.getBean(Memberlist.class))
              .isNotInstanceOf(org.springframework.context.Lifecycle.class);
        });
  }

  @Test
  void aLazyContextStartsTheNodeAllTheSame() {
    runner()
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(
                new org.springframework.boot.LazyInitializationBeanFactoryPostProcessor()))
        .run(context -> {
          assertThat(context.getBean(Memberlist.class).status())
              .isEqualTo(Memberlist.Status.RUNNING);
          assertThat(context.getBean(MemberlistEventPublisher.class).isRunning()).isTrue();
        });
  }

  @Test
  void aSeedThatStartsLaterIsJoinedWithoutARestart() {
    int port = Ports.free();
    runner()
        .withPropertyValues("memberlist.join.seeds=127.0.0.1:" + port)
        .run(context -> {
          await().until(() -> joining(context).attempts() >= 2);
          assertThat(joining(context).joined()).isFalse();
          assertThat(joining(context).failures())
              .containsEntry("127.0.0.1:" + port, "connection refused");
          var late = Memberlist.create(Nodes.config("late").bindPort(port).build());
          others.add(late);

          await().until(() -> joining(context).joined());

          assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(2);
          assertThat(joining(context).lastSuccess()).isNotNull();
          assertThat(joining(context).nextAttempt()).isNull();
        });
  }

  @ParameterizedTest(name = "first member: {0}")
  @ValueSource(booleans = {false, true})
  void aCancelledJoinHasNoNextAttempt(boolean first) {
    int port = Ports.free();
    runner()
        .withPropertyValues(
            "memberlist.join.seeds=127.0.0.1:" + port, "memberlist.bind-port=" + (first ? port : 0))
        .run(context -> {
          await().until(() -> joining(context).attempts() >= 2);

          context.getBean(MemberlistLifecycle.class).cancelJoin();

          assertThat(joining(context).nextAttempt()).isNull();
          assertThat(joining(context).lastFailure()).isNotNull();
          assertThat(context.getBean(JoinBoard.class).isAlone()).isEqualTo(first);
        });
  }

  @Test
  void failFastHasJoinedWhenTheContextIsThere() {
    var seed = address(other("b"));
    runner()
        .withPropertyValues("memberlist.join.seeds=" + seed, "memberlist.join.fail-fast=true")
        .run(context -> assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(2));
  }

  @Test
  void failFastFailsAndLeavesNothingBehind() {
    int port = Ports.free();
    var b = other("b");
    runner()
        .withPropertyValues(
            "memberlist.name=a",
            "memberlist.bind-port=" + port,
            "memberlist.join.seeds=" + address(b),
            "memberlist.join.min-seeds=2",
            "memberlist.join.retry.max-retries=0",
            "memberlist.join.fail-fast=true")
        .withBean(
            io.memberlist.AliveDelegate.class,
            () ->
                node -> {
                  if (node.name().equals("b")) {
                    throw new io.memberlist.VetoException("alone");
                  }
                })
        .run(context ->
            assertThat(context.getStartupFailure())
                .rootCause()
                .isInstanceOf(NotEnoughSeedsException.class));

    assertThat(Ports.isFree(port)).isTrue();
    awaitNoThreadOf("a");
  }

  @Test
  void failFastStopsRetryingAtTheTimeout() {
    runner()
        .withPropertyValues(
            "memberlist.join.seeds=127.0.0.1:" + Ports.free(),
            "memberlist.join.timeout=400ms",
            "memberlist.join.fail-fast=true")
        .run(context ->
            assertThat(context).getFailure().hasCauseInstanceOf(NoSeedReachableException.class));
  }

  @Test
  void minSeedsZeroLetsTheFirstNodeOfAClusterStartWithFailFast() {
    int port = Ports.free();
    runner()
        .withPropertyValues(
            "memberlist.bind-port=" + port,
            "memberlist.join.seeds=127.0.0.1:" + port + ",127.0.0.1:1",
            "memberlist.join.min-seeds=0",
            "memberlist.join.fail-fast=true")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void theFirstNodeOfAClusterStartsWithFailFastAndSaysThatItIsAlone(CapturedOutput output) {
    int port = Ports.free();
    var own = "127.0.0.1:" + port;
    runner()
        .withPropertyValues(
            "memberlist.bind-port=" + port,
            "memberlist.join.seeds=" + own,
            "memberlist.join.fail-fast=true")
        .run(context -> {
          await().until(() -> joining(context).attempts() > 0);
          assertThat(joining(context).joined()).isFalse();
          assertThat(joining(context).failures())
              .containsEntry(own, "only this node itself answered");
          await()
              .untilAsserted(() ->
                  assertThat(output)
                      .contains("This node is alone: no other member answered, at " + own));

          other("b").join(List.of(own));

          await().until(() -> joining(context).joined());
        });
  }

  @Test
  void aNodeWhoseNameIsTakenHasNotJoinedAndSaysWhatToDo(CapturedOutput output) {
    var first = other("orders-1");
    other("stock").join(List.of(address(first)));
    await().until(() -> first.numMembers() == 2);
    runner()
        .withPropertyValues("memberlist.name=orders-1", "memberlist.join.seeds=" + address(first))
        .run(context -> {
          await().until(() -> output.toString().contains("attempt 1: the name orders-1"));
          assertThat(joining(context).joined()).isFalse();
          assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(1);
        });

    assertThat(output)
        .contains(
            "Could not join the cluster, attempt 1: the name orders-1 is taken by "
                + address(first)
                + "; give each instance a 'memberlist.name' of its own, or leave it out");
    assertThat(first.localNode().incarnation()).as("nobody took it for gone").isEqualTo(1);
  }

  @Test
  void aNameThatNobodyChoseIsReplacedByAUniqueOneIfItIsTaken() {
    var name = NodeNames.defaultName(7950);
    var first = other(name);
    runner()
        .withPropertyValues("memberlist.join.seeds=" + address(first))
        .withBean(MemberlistConfigCustomizer.class, () -> config -> config.nameUnlessTaken(name))
        .run(context -> {
          var node = context.getBean(Memberlist.class);
          await().until(() -> joining(context).joined());
          await().until(() -> first.numMembers() == 2);

          var unique = node.config().name();
          assertThat(unique).matches(name + "-[0-9a-f]{8}");
          assertThat(first.node(unique)).isPresent();

          node.shutdown();
          node.start();
          assertThat(node.localNode().name()).as("in its next life").isEqualTo(unique);
        });
  }

  @Test
  void retriesEndWithAnEventAndALine(CapturedOutput output) {
    var events = new CopyOnWriteArrayList<MemberlistEvent>();
    runner()
        .withPropertyValues(
            "memberlist.join.seeds=127.0.0.1:1", "memberlist.join.retry.max-retries=2")
        .withBean(
            ApplicationListener.class,
            () -> (ApplicationListener<MemberlistEvent>) event -> events.add(event))
        .run(context ->
            await().until(() -> events.stream().anyMatch(e -> e instanceof JoinAbandonedEvent)));

    var failures =
        events.stream()
            .filter(JoinFailedEvent.class::isInstance)
            .map(JoinFailedEvent.class::cast)
            .toList();
    assertThat(failures).extracting(JoinFailedEvent::getAttempt).containsExactly(1, 2, 3);
    assertThat(failures.get(2).getNextDelay()).isNull();
    assertThat(output).contains("Gave up joining the cluster after 3 attempts: {127.0.0.1:1=");
    assertThat(output.toString().split("Could not join the cluster, attempt", -1))
        .as("only the first failure of a kind is logged")
        .hasSize(2);
  }

  @Test
  void theDefaultPausesAreTheLibrarys() {
    assertThat(new MemberlistProperties.Join.Retry().toBackoff()).isEqualTo(Backoff.DEFAULT);
  }

  @Test
  void othersSeeThatTheNodeHasLeftNotFailed() {
    var b = other("b");
    runner()
        .withPropertyValues("memberlist.name=a", "memberlist.join.seeds=" + address(b))
        .run(context -> {
          await().until(() -> b.node("a").isPresent());
          var a = context.getBean(Memberlist.class);
          await().until(() -> a.node("b").isPresent()); // whom it does not know it cannot tell
        });

    await()
        .untilAsserted(
            () -> assertThat(b.node("a").orElseThrow().state()).isEqualTo(NodeState.LEFT));
  }

  @Test
  void aRunThatEndsWhileItJoinsStillLeaves() {
    var b = other("b");
    var lifecycle = new AtomicReference<MemberlistLifecycle>();
    MergeDelegate mergesOnlyAtTheStop =
        members -> await().until(() -> lifecycle.get() != null && !lifecycle.get().isRunning());
    runner()
        .withPropertyValues("memberlist.name=a", "memberlist.join.seeds=" + address(b))
        .withBean(MergeDelegate.class, () -> mergesOnlyAtTheStop)
        .run(context -> {
          await().until(() -> b.node("a").isPresent());
          lifecycle.set(context.getBean(MemberlistLifecycle.class));
        });

    await().until(() -> b.node("a").orElseThrow().state().deadOrLeft());
    assertThat(b.node("a").orElseThrow().state()).isEqualTo(NodeState.LEFT);
  }

  @Test
  @Tag("long")
  void aJoinThatNeverEndsDoesNotHoldUpTheStopForTheTimeOfALeave() {
    var cancelled = new CountDownLatch(1);
    SeedProvider neverAnswers =
        () -> {
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            cancelled.countDown();
          }
          return List.of();
        };
    runner()
        .withPropertyValues("memberlist.leave.timeout=1h")
        .withBean(SeedProvider.class, () -> neverAnswers)
        .run(context -> {
          context.getBean(MemberlistLifecycle.class).stop(() -> {});

          await().until(() -> cancelled.getCount() == 0);
        });
  }

  @Test
  @Tag("long")
  void withoutLeaveOthersHaveToFindOut() {
    var b = other("b");
    runner()
        .withPropertyValues(
            "memberlist.name=a",
            "memberlist.leave.enabled=false",
            "memberlist.join.seeds=" + address(b))
        .run(context -> await().until(() -> b.node("a").isPresent()));

    await()
        .untilAsserted(
            () -> assertThat(b.node("a").orElseThrow().state()).isEqualTo(NodeState.DEAD));
  }

  @Test
  void withoutAutoStartupTheNodeWaitsToBeStarted() {
    runner()
        .withPropertyValues("memberlist.name=a", "memberlist.auto-startup=false")
        .run(context -> {
          var memberlist = context.getBean(Memberlist.class);
          assertThat(memberlist.status()).isEqualTo(Memberlist.Status.STOPPED);
          await().until(() -> threadsOf("a").stream().allMatch(name -> name.endsWith("-events")));
          context.getBean(MemberlistLifecycle.class).start();
          assertThat(memberlist.status()).isEqualTo(Memberlist.Status.RUNNING);
        });
  }

  @Test
  void withoutAutoStartupTheLifecycleJoinsTheSeedsWithoutWaitingForARejoin() {
    var b = other("b");
    runner()
        .withPropertyValues(
            "memberlist.name=a",
            "memberlist.auto-startup=false",
            "memberlist.rejoin.enabled=false",
            "memberlist.join.seeds=" + address(b))
        .run(context -> {
          context.getBean(MemberlistLifecycle.class).start();

          await()
              .untilAsserted(
                  () -> assertThat(context.getBean(Memberlist.class).node("b")).isPresent());
        });
  }

  @Test
  void aNodeThatWasStartedByHandLeavesAsWell() {
    var b = other("b");
    runner()
        .withPropertyValues("memberlist.name=a", "memberlist.auto-startup=false")
        .run(context -> {
          var memberlist = context.getBean(Memberlist.class);
          memberlist.start();
          memberlist.join(List.of(address(b)));
          await().until(() -> b.node("a").isPresent()); // a seed answers before it merges
        });

    await()
        .untilAsserted(
            () -> assertThat(b.node("a").orElseThrow().state()).isEqualTo(NodeState.LEFT));
  }

  @Test
  void aNodeThatHasLeftBeginsANewLife() {
    runner()
        .run(context -> {
          var memberlist = context.getBean(Memberlist.class);
          memberlist.leave(java.time.Duration.ofSeconds(10));

          context.getBean(MemberlistLifecycle.class).start();

          assertThat(memberlist.status()).isEqualTo(Memberlist.Status.RUNNING);
        });
  }

  @Test
  void aContextThatStopsAndStartsKeepsNameAndSequence() {
    var events = new CopyOnWriteArrayList<MemberlistEvent>();
    var b = other("b");
    runner()
        .withPropertyValues("memberlist.join.seeds=" + address(b))
        .withBean(
            ApplicationListener.class,
            () -> (ApplicationListener<MemberlistEvent>) event -> events.add(event))
        .run(context -> {
          var memberlist = context.getBean(Memberlist.class);
          var name = memberlist.config().name();
          await().until(() -> b.node(name).isPresent());

          ((ConfigurableApplicationContext) context.getSourceApplicationContext()).stop();
          assertThat(memberlist.status()).isEqualTo(Memberlist.Status.STOPPED);
          awaitNoThreadOf(name);
          ((ConfigurableApplicationContext) context.getSourceApplicationContext()).start();

          assertThat(memberlist.config().name()).isEqualTo(name);
          await()
              .until(() ->
                  b.node(name).orElseThrow().state() == NodeState.ALIVE
                      && memberlist.numMembers() == 2);
        });

    assertThat(events)
        .extracting(MemberlistEvent::getSequence)
        .containsExactlyElementsOf(LongStream.rangeClosed(1, events.size()).boxed().toList());
    assertThat(events.stream().map(event -> event.getClass().getSimpleName()))
        .filteredOn("MemberlistStartedEvent"::equals)
        .hasSize(2);
  }

  @Test
  void twoContextsInOneJvmShareNothingAndPortsAreFreeAfterwards() {
    int port = Ports.free();
    for (int i = 0; i < 2; i++) {
      runner()
          .withPropertyValues("memberlist.name=first", "memberlist.bind-port=" + port)
          .run(first ->
              runner()
                  .withPropertyValues(
                      "memberlist.name=second", "memberlist.join.seeds=127.0.0.1:" + port)
                  .run(second -> {
                    await().until(() -> joining(second).joined());
                    var node = first.getBean(Memberlist.class); // learns it a moment later
                    await().until(() -> node.node("second").isPresent());
                  }));
      assertThat(Ports.isFree(port)).isTrue();
      awaitNoThreadOf("first");
      awaitNoThreadOf("second");
    }
  }

  @Test
  void aMessageArrivesWhileTheApplicationsVirtualThreadsCompute() {
    runner()
        .withPropertyValues("memberlist.name=a", "spring.threads.virtual.enabled=true")
        .run(context -> {
          var arrived = new CompletableFuture<String>();
          var channel =
              context
                  .getBean(Memberlist.class)
                  .channel("c", (sender, _) -> arrived.complete(sender));
          var computing = new CountDownLatch(Runtime.getRuntime().availableProcessors());
          try {
            for (long left = computing.getCount(); left > 0; left--) {
              Thread.startVirtualThread(() -> {
                computing.countDown();
                while (!arrived.isDone()) {
                  Thread.onSpinWait();
                }
              });
            }
            await().until(() -> computing.getCount() == 0);

            channel.send("a", new byte[100]);

            await().until(arrived::isDone);
          } finally {
            arrived.cancel(false);
          }
        });
  }

  @ParameterizedTest(name = "virtual threads: {0}")
  @ValueSource(booleans = {false, true})
  void threadsArePlatformDaemonsNamedAfterNodeAndRole(boolean virtual) {
    var joining = new CompletableFuture<Thread>();
    runner()
        .withPropertyValues("memberlist.name=a", "spring.threads.virtual.enabled=" + virtual)
        .withBean(
            SeedProvider.class,
            () ->
                () -> {
                  joining.complete(Thread.currentThread());
                  return List.of("127.0.0.1:1");
                })
        .run(_ -> await().until(joining::isDone));

    assertThat(joining.join())
        .returns("memberlist-a-join", Thread::getName)
        .returns(true, Thread::isDaemon)
        .returns(false, Thread::isVirtual);
  }

  /** The last act of a thread is to tell that it is done. */
  private static void awaitNoThreadOf(String node) {
    await().untilAsserted(() -> assertThat(threadsOf(node)).isEmpty());
  }

  private static List<String> threadsOf(String node) {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("memberlist-" + node + "-"))
        .toList();
  }
}
