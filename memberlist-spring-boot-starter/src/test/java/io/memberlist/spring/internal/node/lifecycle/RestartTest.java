package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.node.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.internal.node.EventRecorder;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.spring.internal.node.Nodes;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A node that has ended by itself is no silent one: everybody is told, and it comes back. */
@Tag("boot")
@Tag("sockets")
class RestartTest {

  private static final AtomicReference<PacketListener> PACKETS = new AtomicReference<>();

  private final Peers peers = new Peers();

  @AfterEach
  void end() {
    peers.close();
  }

  @Configuration(proxyBeanMethods = false)
  static class Application {
    @Bean
    EventRecorder recorder() {
      return new EventRecorder();
    }

    /** Leaves to the test when the transport ends. */
    @Bean
    TransportFactory transport() {
      return context -> {
        var target = NetTransport.factory().create(context);
        return (Transport)
            Proxy.newProxyInstance(
                Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("start")) {
                    PACKETS.set((PacketListener) arguments[0]);
                  }
                  return call(target, method, arguments);
                });
      };
    }
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private static void fail() {
    PACKETS.get().onFailure(new OutOfMemoryError("Java heap space"));
  }

  private static List<MemberlistFailedEvent> failures(TestApplication application) {
    return application.context().getBean(EventRecorder.class).of(MemberlistFailedEvent.class);
  }

  @EnableScheduling
  static class Nightly {
    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator(name = "nightly")
    public void run() {}
  }

  @Test
  void aFailureEndsTheWaitForARunOnDemand() {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(Application.class, Nightly.class), "memberlist.coordinator.settle-time=1h")) {
      var waiting = application.context().getBean(MemberlistCoordinator.class).runNow("nightly");

      fail();

      await().until(waiting::isDone);
      assertThat(waiting.exceptionNow()).hasMessageContaining("node has stopped");
    }
  }

  @Test
  void aNodeThatEndedByItselfStartsAnewAndJoinsAgain() {
    var peer = peers.start("peer", c -> c);
    try (var application =
        TestApplication.startLean(
            List.of(Application.class),
            "memberlist.name=own",
            "management.endpoint.health.show-components=always",
            "memberlist.join.retry.delay=10ms",
            "memberlist.join.retry.jitter=0",
            "memberlist.join.seeds=" + peer.localNode().addressText())) {
      var node = application.memberlist();
      await().until(() -> node.numMembers() == 2);

      fail();

      var recorder = application.context().getBean(EventRecorder.class);
      await().until(() -> recorder.of(MemberlistStartedEvent.class).size() == 2);
      await().until(() -> node.numMembers() == 2);
      assertThat(node.status()).isEqualTo(Memberlist.Status.RUNNING);
      assertThat(application.get("/actuator/health/memberlist").status()).isEqualTo(200);
      assertThat(failures(application)).hasSize(1);
      recorder.assertGapless();
    }
  }

  /** A node that is renamed reports that its old name has left, possibly while it still has it. */
  @Test
  void aNodeThatOnlyGaveUpItsNameStartsAnewToo() {
    try (var application = TestApplication.startWithoutWeb(List.of(Application.class))) {
      var node = application.memberlist();
      node.config().events().notifyLeave(node.localNode());

      fail();

      var recorder = application.context().getBean(EventRecorder.class);
      await().until(() -> recorder.of(MemberlistStartedEvent.class).size() == 2);
    }
  }

  static class Outbox {
    final Set<Integer> open = ConcurrentHashMap.newKeySet();

    Outbox(Ownership ownership) {
      ownership.shards("outbox", 4);
    }

    @EventListener
    void moved(OwnershipChangedEvent event) {
      open.removeAll(event.lost("outbox"));
      open.addAll(event.gained("outbox"));
    }
  }

  @Test
  void aListenerHearsThatTheShardsAreLostAndThatTheyAreBack() {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(Application.class, Outbox.class),
            "memberlist.restart=false",
            "memberlist.ownership.takeover-delay=0")) {
      var open = application.context().getBean(Outbox.class).open;
      await().until(() -> open.size() == 4);

      fail();
      await().until(open::isEmpty);

      application.context().stop();
      application.context().start();
      await().until(() -> open.size() == 4);
    }
  }

  @Test
  void withoutARestartHealthAndEndpointSayWhyItHasEnded() {
    try (var application =
        TestApplication.startLean(
            List.of(Application.class),
            "memberlist.restart=false",
            "management.endpoint.health.show-details=always")) {
      fail();

      var health = application.get("/actuator/health/memberlist");
      assertThat(health.status()).isEqualTo(503);
      assertThat(health.json().at("/status").asString()).isEqualTo("DOWN");
      assertThat(health.json().at("/details/problems/0").asString()).contains("Java heap space");
      var all = application.get("/actuator/memberlist").json();
      assertThat(all.at("/status").asString()).isEqualTo("STOPPED");
      assertThat(all.at("/problems/0/code").asString()).isEqualTo("ENDED");
      assertThat(all.at("/problems/0/text").asString()).contains("Java heap space");
      await().until(() -> failures(application).size() == 1);
      assertThat(failures(application).get(0).getCause()).isInstanceOf(OutOfMemoryError.class);
      assertThat(application.get("/actuator/memberlist/events").text())
          .contains("\"type\":\"MemberlistFailedEvent\"", "Java heap space");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PROTOCOL_STALLED", "UNREACHABLE"})
  void healthExplainsWhatTheNodeFindsWrongWithItself(Problem.Code code) {
    var problem = new Problem(code, "what is wrong", Instant.EPOCH);
    try (var application =
        TestApplication.startLean(
            List.of(Ailing.class), "management.endpoint.health.show-details=always")) {
      var health = application.get("/actuator/health/memberlist");
      assertThat(health.status()).isEqualTo(200);

      application.context().getBean(Ailing.class).problems.add(problem);

      health = application.get("/actuator/health/memberlist");
      assertThat(health.status()).isEqualTo(503);
      assertThat(health.json().at("/details/problems/0").asString()).isEqualTo(problem.text());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Ailing {
    final List<Problem> problems = new CopyOnWriteArrayList<>();

    @Bean
    NodeDecorator ailing() {
      return node ->
          (Memberlist)
              Proxy.newProxyInstance(
                  Memberlist.class.getClassLoader(),
                  new Class<?>[] {Memberlist.class},
                  (proxy, method, arguments) ->
                      method.getName().equals("problems")
                          ? problems
                          : call(node, method, arguments));
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnConfig {
    @Bean
    Config config(TransportFactory transport) {
      return Nodes.config("own").transportFactory(transport).build();
    }
  }

  @Test
  void aNodeWithAConfigurationOfTheApplicationStartsAnewAsWell() {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(Application.class, OwnConfig.class),
            "memberlist.join.retry.delay=10ms",
            "memberlist.join.retry.jitter=0")) {
      fail();

      await().until(() -> application.memberlist().status() == Memberlist.Status.RUNNING);
      await().until(() -> failures(application).size() == 1);
    }
  }

  @Test
  void aNodeThatHadLeftStaysAway() {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(Application.class),
            "memberlist.join.retry.delay=1ms",
            "memberlist.join.retry.jitter=0")) {
      application.memberlist().leave(Duration.ofSeconds(10));
      await()
          .until(() ->
              !application
                  .context()
                  .getBean(EventRecorder.class)
                  .of(NodeLeftEvent.class)
                  .isEmpty());

      fail();

      await().until(() -> failures(application).size() == 1);
      application.context().getBean(MemberlistLifecycle.class).stop(); // ends what may begin
      assertThat(application.memberlist().status()).isEqualTo(Memberlist.Status.STOPPED);
    }
  }
}
