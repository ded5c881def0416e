package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.CacheClearedEvent;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.test.TestApplication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A put stays local in code that every instance certainly runs, and the clear of a table in code
 * that every instance may run.
 */
@Tag("boot")
@Tag("sockets")
class PutsOfEveryInstanceTest {

  private static final String WITHOUT_REGISTRY =
      "spring.autoconfigure.exclude="
          + "org.springframework.boot.micrometer.observation.autoconfigure"
          + ".ObservationAutoConfiguration,"
          + "org.springframework.boot.actuate.autoconfigure.observation"
          + ".ObservationAutoConfiguration";

  @ClusterEvent("refreshed")
  record Refreshed(String sku) {}

  /** Notes for each place whether its put, and its clear of a table, reach the others. */
  static class Puts {
    final Map<String, Boolean> sent = new ConcurrentHashMap<>();
    final Map<String, Boolean> clearSent = new ConcurrentHashMap<>();
    @Autowired CacheManager caches;
    @Autowired ClusterEvents events;

    synchronized void in(String place) {
      clearSent.computeIfAbsent(place, this::clearsTableOfOthers);
      long before = published();
      caches.getCache("prices").put(place, new Object());
      sent.putIfAbsent(place, published() > before);
    }

    /** A clear that has spared the tables is sent again when the cache gets a loader. */
    private boolean clearsTableOfOthers(String place) {
      var table = caches.getCache("countries of " + place);
      table.clear();
      long before = published();
      table.get("NZ", () -> "New Zealand");
      return published() == before;
    }

    private long published() {
      return events.counts().get(ClusterEventCounts.Outcome.PUBLISHED);
    }
  }

  static class Work {
    @Autowired Puts puts;
    @Autowired Ownership ownership;
    @Autowired MemberlistCoordinator coordinator;

    @Cacheable("prices")
    public String price(String sku) {
      return sku;
    }

    @EventListener
    public void on(Refreshed event) {
      switch (event.sku) {
        case "isMine" -> ownership.isMine("tea");
        case "mine" -> ownership.shards("all", 1).mine();
        case "isCoordinator" -> coordinator.isCoordinator();
        case "runOnce" -> coordinator.runOnce("import", Instant.now(), () -> {});
        default -> {}
      }
      puts.in(event.sku);
    }

    @EventListener
    public void on(CacheClearedEvent event) {
      puts.in("cleared");
    }

    @Scheduled(fixedDelay = 50)
    public void everywhere() {
      puts.in("scheduled");
    }

    @Scheduled(fixedDelay = 50)
    public void asks() {
      coordinator.isCoordinator();
      puts.in("scheduled, and has asked");
    }

    @RunOnCoordinator
    @Scheduled(fixedDelay = 50)
    public void once() {
      puts.in("guarded");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  @EnableScheduling
  static class Shop {
    @Bean
    CacheManager cacheManager() {
      var manager = new ConcurrentMapCacheManager();
      manager.getCache("prices").put("from disk", "old");
      return manager;
    }

    @Bean
    ApplicationRunner warmUp(Puts puts) {
      return arguments -> {
        puts.in("runner");
        CompletableFuture.runAsync(() -> puts.in("request during startup")).join();
      };
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"with.registry=true", WITHOUT_REGISTRY})
  void onlyCodeOfOneInstanceEvicts(String observations) {
    try (var alone =
        TestApplication.start(
            List.of(Shop.class, Puts.class, Work.class),
            "spring.main.web-application-type=none",
            "memberlist.cache-eviction.enabled=true",
            observations)) {
      var puts = alone.context().getBean(Puts.class);
      puts.in("ready");
      synchronized (puts) {
        var publisher = alone.context().getBean(ClusterEventPublisher.class);
        Stream.of("isMine", "mine", "isCoordinator", "runOnce", "listener")
            .forEach(place -> publisher.publish(new Refreshed(place)));
        publisher.to(alone.memberlist().localNode()).publish(new Refreshed("addressed"));
      }

      await().until(() -> puts.sent.size() == 13);
      assertThat(puts.sent.keySet())
          .filteredOn(place -> !puts.sent.get(place))
          .containsExactlyInAnyOrder("runner", "listener", "cleared");
      assertThat(puts.clearSent.keySet())
          .filteredOn(place -> !puts.clearSent.get(place))
          .containsExactlyInAnyOrder("runner", "listener", "cleared", "scheduled");
      assertThat(puts.caches.getCache("prices").get("runner")).isNotNull();
      assertThat(puts.caches.getCache("prices").get("from disk")).isNull();
    }
  }
}
