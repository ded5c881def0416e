package io.memberlist.twins;

import static io.memberlist.twins.CacheTwinsTest.caching;

import io.memberlist.spring.cluster.CacheClearedEvent;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.twins.runner.Database;
import io.memberlist.twins.runner.Journal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Programs whose caches are tables, which nothing loads on a miss. */
@Tag("long")
class TableTwinsTest {

  @EnableCaching
  static class Countries implements ApplicationRunner {
    @Autowired Database database;
    @Autowired CacheManager caches;

    @Override
    public void run(ApplicationArguments arguments) {
      fill();
    }

    void fill() {
      Stream.of("NZ", "FI").forEach(code -> table().put(code, code + database.get("edition")));
    }

    void reload() {
      table().clear();
      fill();
    }

    void edit(int edition) {
      database.put("edition", edition);
    }

    Cache table() {
      return caches.getCache("countries");
    }

    String names() {
      return table().get("NZ", String.class) + " " + table().get("FI", String.class);
    }
  }

  static class Orders extends Countries {
    @Autowired Journal journal;

    void order(int number) {
      journal.did("order " + number + " to " + names());
    }
  }

  @Test
  void aTableThatARunnerFills() {
    caching(Orders.class).act(Orders::order).read(Orders::names).compare();
  }

  static class ClearingOrders extends Orders {
    @Override
    public void run(ApplicationArguments arguments) {
      reload();
    }
  }

  @Test
  void aTableThatARunnerClearsAndFills() {
    caching(ClearingOrders.class).act(Orders::order).read(Orders::names).compare();
  }

  @EnableScheduling
  static class HourlyCountries extends Countries {
    @Scheduled(cron = "@hourly")
    void refresh() {
      reload();
    }
  }

  @Test
  void aTableThatEveryInstanceReloadsOnASchedule() {
    caching(HourlyCountries.class).act(Countries::edit).read(Countries::names).compare();
  }

  @ClusterEvent("countries-edited")
  record Edited() {}

  static class AnnouncedCountries extends Countries {
    @Autowired ClusterEventPublisher publisher;

    @Override
    void edit(int edition) {
      super.edit(edition);
      publisher.publish(new Edited());
    }

    @EventListener(Edited.class)
    void edited() {
      reload();
    }
  }

  @Test
  void aTableThatAListenerReloads() {
    caching(AnnouncedCountries.class).act(Countries::edit).read(Countries::names).compare();
  }

  static class RefilledOrders extends Orders {
    @EventListener(CacheClearedEvent.class)
    void cleared() {
      fill();
    }
  }

  @Test
  void aTableThatIsFilledAgainWhenItIsCleared() {
    caching(RefilledOrders.class).act(Orders::order).read(Orders::names).compare();
  }
}
