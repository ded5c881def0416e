package io.memberlist.spring.test.pausing;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistStartedEvent;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with a cache that it fills at startup, a job, ownership and events. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({PausingShop.Job.class, PausingShop.Listeners.class})
class PausingShop {

  @ClusterEvent("price")
  record Price(int cents) {}

  @ClusterEvent("catalogue")
  record Catalogue(String text) {}

  static class Job {
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger runs = new AtomicInteger();

    @RunOnCoordinator(calledOnEveryInstance = true)
    public void call() {
      calls.incrementAndGet();
    }

    @Scheduled(fixedDelay = 100)
    @RunOnCoordinator
    public void run() {
      runs.incrementAndGet();
    }

    public int calls() {
      return calls.get();
    }

    public int runs() {
      return runs.get();
    }
  }

  static class Listeners {
    final Queue<Price> prices = new ConcurrentLinkedQueue<>();
    final Queue<ClusterEventsMissedEvent> missed = new ConcurrentLinkedQueue<>();
    volatile CompletableFuture<Void> mayReadCatalogues = CompletableFuture.completedFuture(null);

    @EventListener
    void on(Price price) {
      prices.add(price);
    }

    @EventListener
    void on(Catalogue catalogue) {
      mayReadCatalogues.join();
    }

    @EventListener
    void on(ClusterEventsMissedEvent event) {
      missed.add(event);
    }
  }

  /** Like a container of message listeners: Spring stops it for a pause, but never starts it. */
  static class Consumer implements SmartLifecycle {
    private volatile boolean running;

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public boolean isAutoStartup() {
      return false;
    }
  }

  @Bean
  Consumer ofTheNode() {
    return new Consumer();
  }

  @Bean
  Consumer ofTheCoordinator() {
    return new Consumer();
  }

  @Bean
  Consumer ofTheOwner() {
    return new Consumer();
  }

  @EventListener(MemberlistStartedEvent.class)
  void started() {
    ofTheNode().start();
  }

  @EventListener(CoordinatorGrantedEvent.class)
  void granted() {
    ofTheCoordinator().start();
  }

  @EventListener(OwnershipChangedEvent.class)
  void keysChanged() {
    ofTheOwner().start();
  }

  @Bean
  CacheManager cacheManager() {
    return new ConcurrentMapCacheManager();
  }

  @Bean
  ApplicationRunner fill(CacheManager caches) {
    return arguments -> caches.getCache("countries").get("NZ", () -> "New Zealand");
  }
}
