package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Delegate;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.MessageReceivedEvent;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** Cluster events between whole applications. */
@Tag("boot")
@Tag("sockets")
class ClusterEventsTest {

  private static final String[] PACKAGES = {
    "memberlist.cluster-events.base-packages=io.memberlist.spring.internal.events"
  };

  private final List<AutoCloseable> started = new ArrayList<>();
  private final Peers peers = new Peers();

  @AfterEach
  void end() throws Exception {
    for (var each : started) {
      each.close();
    }
    peers.close();
  }

  private TestApplication start(String name, String... properties) {
    return start(List.of(Listener.class), name, properties);
  }

  private TestApplication start(List<Class<?>> classes, String name, String... properties) {
    var all = new ArrayList<>(List.of(PACKAGES));
    all.addAll(List.of(properties));
    all.add("memberlist.name=" + name);
    var application = TestApplication.startWithoutWeb(classes, all.toArray(String[]::new));
    started.add(application);
    return application;
  }

  private static Listener listener(TestApplication application) {
    return application.context().getBean(Listener.class);
  }

  private static String publish(TestApplication application, Object event) {
    return application.context().getBean(ClusterEventPublisher.class).publish(event);
  }

  private static long count(TestApplication application, Outcome outcome) {
    return application.context().getBean(ClusterEvents.class).counts().get(outcome);
  }

  /** An event as applications declare it. */
  @ClusterEvent("price-changed")
  record PriceChanged(String sku, BigDecimal price) {}

  @ClusterEvent("text-changed")
  record TextChanged(String text) {}

  record NotDeclared(String text) {}

  /** Hears everything. */
  static class Listener {
    final List<PriceChanged> prices = new CopyOnWriteArrayList<>();
    final List<ReceivedClusterEvent<PriceChanged>> received = new CopyOnWriteArrayList<>();
    final List<TextChanged> texts = new CopyOnWriteArrayList<>();
    final List<String> messages = new CopyOnWriteArrayList<>();

    @EventListener
    void on(PriceChanged event) {
      prices.add(event);
    }

    @EventListener
    void on(ReceivedClusterEvent<PriceChanged> event) {
      received.add(event);
    }

    @EventListener
    void on(TextChanged event) {
      texts.add(event);
    }

    @EventListener
    void on(MessageReceivedEvent event) {
      messages.add(new String(event.getPayload(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void anEventReachesEveryMemberOnceWithWhereItComesFrom() {
    var a = start("a");
    var b = start("b", "memberlist.join.seeds=" + a.seed());
    var c = start("c", "memberlist.join.seeds=" + a.seed());
    await().until(() -> c.memberlist().numMembers() == 3 && a.memberlist().numMembers() == 3);
    var event = new PriceChanged("A-1", new BigDecimal("9.95"));

    var id = publish(a, event);

    for (var each : List.of(a, b, c)) {
      await().until(() -> !listener(each).received.isEmpty());
      var received = listener(each).received.get(0);
      assertThat(received.getEvent()).isEqualTo(event);
      assertThat(received.getOrigin()).isEqualTo("a");
      assertThat(received.getId()).isEqualTo(id);
      assertThat(received.isLocal()).isEqualTo(each == a);
      assertThat(listener(each).messages).isEmpty();
    }
    for (var each : List.of(a, b, c)) {
      assertThat(listener(each).prices).containsExactly(event);
    }
  }

  @Test
  void idleEventsAndEvictionsHoldNoThread() {
    // Standing connections and state exchanges take threads from the pool that channels use.
    var unwatched = "memberlist.detection.crash-evidence=false";
    var rarely = "memberlist.push-pull-interval=1h";
    var plain =
        start(List.of(), "plain", unwatched, rarely, "memberlist.cluster-events.enabled=false");
    var before = Thread.getAllStackTraces().keySet();
    var idle =
        start(
            List.of(Listener.class, Caches.class),
            "idle",
            unwatched,
            rarely,
            "memberlist.join.seeds=" + plain.seed(),
            "memberlist.keep-alive=false",
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=prices");
    var patiently = await().pollInSameThread().atMost(Duration.ofMinutes(1));
    patiently.until(() -> idle.memberlist().numMembers() == 2);
    assertThatThrownBy(() -> idle.memberlist().channel("memberlist.caches", (from, bytes) -> {}))
        .as("evictions are on")
        .hasMessageContaining("already open");

    patiently.until(() -> threadsOfPlain().stream().noneMatch(name -> name.contains("stream")));
    patiently.untilAsserted(() ->
        assertThat(threadsOutsideTheReserve())
            .filteredOn(thread -> !before.contains(thread))
            .map(Thread::getName)
            .filteredOn(name -> !name.startsWith("memberlist-plain-"))
            .map(name -> name.replace("idle", "plain"))
            .contains("memberlist-plain-core")
            .containsExactlyInAnyOrderElementsOf(threadsOfPlain()));
  }

  /** Leaves out the workers for streams that wait for a task, of which each node keeps a few. */
  private static List<Thread> threadsOutsideTheReserve() {
    var threads = new ArrayList<Thread>();
    Thread.getAllStackTraces()
        .forEach((thread, stack) -> {
          if (!thread.getName().contains("-stream-")
              || Stream.of(stack).noneMatch(frame -> frame.getMethodName().equals("getTask"))) {
            threads.add(thread);
          }
        });
    return threads;
  }

  private static List<String> threadsOfPlain() {
    return threadsOutsideTheReserve().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("memberlist-plain-"))
        .toList();
  }

  @EnableCaching
  static class Caches {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  @Test
  void anApplicationNeedNotHearItsOwnEvents() {
    var a = start("a", "memberlist.cluster-events.publish-locally=false");
    var b = start("b", "memberlist.join.seeds=" + a.seed());
    await().until(() -> a.memberlist().numMembers() == 2);
    var event = new TextChanged("x".repeat(100_000));

    publish(a, event);

    await().until(() -> listener(b).texts.equals(List.of(event)));
    assertThat(listener(a).texts).isEmpty();
  }

  @Tag("long")
  @Test
  void whatIsNotDeclaredIsNeitherWrittenNorRead() {
    var a = start("a");
    var b =
        start(
            "b",
            "memberlist.join.seeds=" + a.seed(),
            "memberlist.cluster-events.base-packages=org.example.nothing");
    await().until(() -> a.memberlist().numMembers() == 2);

    assertThatThrownBy(() -> publish(a, new NotDeclared("x")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("@ClusterEvent");
    publish(a, new PriceChanged("A-1", BigDecimal.ONE));

    await().until(() -> count(b, Outcome.UNKNOWN) == 1);
    assertThat(listener(b).prices).isEmpty();
  }

  @Tag("long")
  @Test
  void anEventThatIsTooLongIsRefusedWithBothSizes() {
    var a = start("a", "memberlist.cluster-events.max-size=2KB");

    assertThatThrownBy(() -> publish(a, new TextChanged("x".repeat(3000))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("2048")
        .hasMessageContaining("memberlist.cluster-events.max-size");
  }

  @Tag("long")
  @Test
  void switchedOffThereIsNoBean() {
    var a = start("a", "memberlist.cluster-events.enabled=false");

    assertThat(a.context().getBeansOfType(ClusterEventPublisher.class)).isEmpty();
  }

  /** Knows nothing of cluster events. */
  static class OwnDelegate implements Delegate {}

  @Test
  void aDelegateBeanLeavesClusterEventsOn() {
    var a = start(List.of(Listener.class, OwnDelegate.class), "a");
    var b = start("b", "memberlist.join.seeds=" + a.seed());
    await().until(() -> a.memberlist().numMembers() == 2);

    publish(a, new TextChanged("own"));
    publish(b, new TextChanged("other"));

    await().until(() -> listener(a).texts.size() == 2);
    assertThat(listener(a).texts).map(TextChanged::text).containsExactlyInAnyOrder("own", "other");
  }

  @Tag("long")
  @Test
  void anApplicationThatDoesNotAnnounceItsNameCanStillBeAddressed() {
    var a = start("a", "spring.application.name=orders", "memberlist.discovery.register=false");
    var b = start("b", "memberlist.join.seeds=" + a.seed());
    await().until(() -> b.memberlist().numMembers() == 2);
    var publisher = b.context().getBean(ClusterEventPublisher.class);

    publisher.to("billing").publish(new TextChanged("for others"));
    publisher.to("orders").publish(new TextChanged("for a"));

    await().until(() -> listener(a).texts.equals(List.of(new TextChanged("for a"))));
  }
}
