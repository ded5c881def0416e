package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.internal.guard.Guard;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * No callback runs as the tenant of whoever has started the node, or happened to need a new thread.
 */
@Tag("boot")
@Tag("sockets")
class InheritedValuesTest {

  private static final String STARTUP = "set before startup";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();
  private static final Queue<Callback> CALLBACKS = new ConcurrentLinkedQueue<>();

  private static final ThreadLocal<Boolean> IS_TEST = ThreadLocal.withInitial(() -> false);

  /** Stands for the loader of a fat jar, which is not the system's. */
  private static final ClassLoader APPLICATION = new ClassLoader(Shop.class.getClassLoader()) {};

  private static final List<Call> CALLS =
      List.of(
          new Call(
              "publish",
              (from, to) -> from.bean(ClusterEventPublisher.class).publish(new Ordered(1))),
          new Call(
              "evict", (from, to) -> from.bean(CacheManager.class).getCache("prices").evict("tea")),
          new Call(
              "ask",
              (from, to) -> from.bean(ClusterRequests.class).askAll(new Stock("tea")).join()),
          new Call("send", (from, to) -> from.channel.send(new byte[60_000])),
          new Call(
              "join",
              (from, to) -> from.application.memberlist().join(List.of(to.application.seed()))),
          new Call(
              "runNow",
              (from, to) -> from.bean(MemberlistCoordinator.class).runNow("export").join()));

  private final CompletableFuture<Void> released = new CompletableFuture<>();

  enum Threads {
    PLATFORM,
    OWN_FACTORY,
    VIRTUAL
  }

  private record Call(String name, BiConsumer<Instance, Instance> action) {}

  private record Callback(String kind, String tenant, ClassLoader loader) {
    boolean isClean() {
      return tenant == null && loader == APPLICATION;
    }
  }

  private record Instance(TestApplication application, Channel channel) {
    <T> T bean(Class<T> type) {
      return application.context().getBean(type);
    }
  }

  @ClusterEvent("inherited-ordered")
  record Ordered(int id) {}

  @ClusterRequest("inherited-stock")
  record Stock(String sku) implements Question<Integer> {}

  @EnableCaching
  @EnableScheduling
  static class Shop {
    @EventListener
    public void ordered(Ordered event) {
      note("listener");
    }

    @EventListener
    public void joined(NodeJoinedEvent event) {
      note("member listener");
    }

    @ClusterRequestHandler
    public Integer stock(Stock question) {
      note("request handler");
      return 1;
    }

    @Scheduled(cron = "0 0 2 29 2 *")
    @RunOnCoordinator(name = "export")
    public void export() {
      note("job");
    }

    @Bean
    static CacheManager cacheManager() {
      var manager = new SimpleCacheManager();
      manager.setCaches(List.of(new Prices()));
      return manager;
    }
  }

  static class Prices extends ConcurrentMapCache {
    Prices() {
      super("prices");
    }

    @Override
    public void evict(Object key) {
      evictIfPresent(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
      note("cache");
      return super.evictIfPresent(key);
    }
  }

  static class OwnFactory {
    @Bean
    MemberlistConfigCustomizer threads() {
      return config -> config.streamThreads(Thread::new);
    }
  }

  static class VirtualFactory {
    @Bean
    MemberlistConfigCustomizer threads() {
      return config -> config.streamThreads(Thread.ofVirtual().factory());
    }
  }

  /** Records a callback, unless it runs on the test's own thread, as a local eviction does. */
  private static void note(String kind) {
    if (!IS_TEST.get()) {
      CALLBACKS.add(
          new Callback(kind, TENANT.get(), Thread.currentThread().getContextClassLoader()));
    }
  }

  @AfterEach
  void clear() {
    TENANT.remove();
    IS_TEST.remove();
    CALLBACKS.clear();
  }

  @ParameterizedTest
  @EnumSource
  void callbacksHaveNoTenantAndTheApplicationsLoader(Threads threads) {
    TENANT.set(STARTUP);
    IS_TEST.set(true);
    try (var first = Guard.withClassLoader(APPLICATION, () -> start(threads, "a", ""));
        var second = Guard.withClassLoader(APPLICATION, () -> start(threads, "b", first.seed()))) {
      var a = instance(first);
      var b = instance(second);
      await()
          .until(
              () -> first.memberlist().numMembers() == 2 && second.memberlist().numMembers() == 2);
      await().until(a.bean(MemberlistCoordinator.class)::isCoordinator);
      await().until(() -> CALLBACKS.stream().anyMatch(each -> each.kind.equals("member listener")));
      var softly = new SoftAssertions();
      softly.assertThat(CALLBACKS).as("startup").allMatch(Callback::isClean);
      try {
        for (var call : CALLS) {
          softly.assertThat(callbacksAfter(call, a, b)).as(call.name).allMatch(Callback::isClean);
        }
      } finally {
        released.complete(null);
      }
      softly.assertAll();
    }
  }

  /**
   * A tenant makes the call on one instance, and then somebody else makes all calls on the other.
   */
  private List<Callback> callbacksAfter(Call call, Instance own, Instance other) {
    occupyIdleWorkers(own);
    CALLBACKS.clear();
    TENANT.set("acme");
    call.action.accept(own, other);
    TENANT.set(STARTUP);

    CALLS.forEach(each -> each.action.accept(other, own));
    await()
        .pollInterval(Duration.ofMillis(10))
        .untilAsserted(() ->
            assertThat(CALLBACKS)
                .extracting(Callback::kind)
                .contains("listener", "cache", "request handler", "channel handler", "job"));
    occupyIdleWorkers(own); // also reaches the workers that those calls have missed
    return List.copyOf(CALLBACKS);
  }

  /** Blocks one worker after another, until the node has to create one. */
  private void occupyIdleWorkers(Instance instance) {
    long newest = new Thread(() -> {}).threadId(); // Ids grow, also those of virtual threads.
    long occupied;
    do {
      var worker = new CompletableFuture<Long>();
      instance
          .application
          .memberlist()
          .channel(UUID.randomUUID().toString(), ChannelHandler.NONE)
          .execute(() -> {
            note("channel task");
            worker.complete(Thread.currentThread().threadId());
            released.join();
          });
      assertThat(worker).succeedsWithin(PATIENCE);
      occupied = worker.join();
    } while (occupied <= newest);
  }

  private static Instance instance(TestApplication application) {
    return new Instance(
        application,
        application.memberlist().channel("orders", (sender, message) -> note("channel handler")));
  }

  private static TestApplication start(Threads threads, String name, String seeds) {
    return TestApplication.startWithoutWeb(
        switch (threads) {
          case PLATFORM -> List.of(Shop.class);
          case OWN_FACTORY -> List.of(Shop.class, OwnFactory.class);
          case VIRTUAL -> List.of(Shop.class, VirtualFactory.class);
        },
        "spring.application.name=shop",
        "spring.threads.virtual.enabled=" + (threads == Threads.VIRTUAL),
        "memberlist.name=" + name,
        "memberlist.join.seeds=" + seeds,
        "memberlist.trusted-network=true",
        "memberlist.cache-eviction.enabled=true",
        "memberlist.coordinator.settle-time=0");
  }
}
