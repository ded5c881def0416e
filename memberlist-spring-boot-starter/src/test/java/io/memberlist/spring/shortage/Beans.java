package io.memberlist.spring.shortage;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.CoordinatorRevokedEvent;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.ReactiveDatabase;
import java.time.Instant;
import java.util.concurrent.ScheduledFuture;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The application's code in the cases of {@link ThreadShortageTest}. */
final class Beans {

  private Beans() {}

  static class MemberListener {
    @EventListener
    void on(NodeJoinedEvent event) {
      Trial.note(event.getNode().name() + " joined");
    }

    @EventListener
    void on(NodeLeftEvent event) {
      Trial.note(event.getNode().name() + " " + event.getReason());
    }
  }

  @ClusterEvent("shortage-news")
  record News(String text, String padding) {
    /** Too large for packets, which the publishing thread may send by itself. */
    static News large(String text) {
      return new News(text, "x".repeat(20_000));
    }
  }

  static class NewsListener {
    @EventListener
    void on(News news) {
      Trial.note(news.text());
    }
  }

  @ClusterRequest("shortage-echo")
  record Echo(String text) implements Question<String> {}

  static class EchoHandler {
    @ClusterRequestHandler
    String on(Echo echo) {
      return echo.text();
    }
  }

  @EnableCaching
  static class Caches {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  static class Database {
    @Bean
    ReactiveDatabase transactionManager() {
      return ReactiveDatabase.immediate();
    }
  }

  static class ShardListener {
    ShardListener(Ownership ownership) {
      ownership.shards("rows", 16);
    }

    @EventListener
    void on(OwnershipChangedEvent event) {
      Trial.note("owns " + event.getOwnership().shards("rows", 16).mine().size());
    }
  }

  static class RoleListener {
    @EventListener
    void on(CoordinatorGrantedEvent event) {
      Trial.note("granted");
    }

    @EventListener
    void on(CoordinatorRevokedEvent event) {
      Trial.note("revoked");
    }
  }

  @EnableScheduling
  static class FrequentJob {
    @Scheduled(fixedRate = 200)
    @RunOnCoordinator(name = "job")
    public void run() {
      Trial.note("ran");
    }
  }

  @EnableScheduling
  static class JobOnDemand {
    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator(name = "job")
    public void run() {
      Trial.note("ran");
    }
  }

  static class SchedulerWithNewThreads {
    @Bean
    @SuppressWarnings("serial")
    ThreadPoolTaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler() {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, Instant start) {
          return super.schedule(new Thread(task)::start, start);
        }
      };
    }
  }
}
