package example.shop;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.Question;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.PropertySource;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The reader's application, for the tests that {@code docs/testing.md} shows. */
@SpringBootApplication
@EnableCaching
@PropertySource("classpath:example/shop/shop.properties")
class Shop {

  /** Like Spring Boot's embedded database, each is a new one. */
  @Bean
  EmbeddedDatabase dataSource() {
    var database =
        new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .generateUniqueName(true)
            .build();
    new JdbcTemplate(database).execute("create table prices (sku varchar primary key, price int)");
    return database;
  }

  @ClusterEvent("order-placed")
  record OrderPlaced(String sku) {}

  @ClusterRequest("count-orders")
  record CountOrders() implements Question<Integer> {}

  @Component
  static class Orders {
    private final List<OrderPlaced> heard = new CopyOnWriteArrayList<>();

    /** Makes the instance take a share of the keys. */
    Orders(Ownership unused) {}

    @EventListener
    void placed(OrderPlaced event) {
      heard.add(event);
    }

    @ClusterRequestHandler
    int count(CountOrders request) {
      return heard.size();
    }

    List<OrderPlaced> heard() {
      return heard;
    }
  }

  @Component
  static class Prices {
    private final JdbcTemplate database;

    Prices(DataSource source) {
      database = new JdbcTemplate(source);
    }

    @Cacheable("prices")
    public Integer of(String sku) {
      return database.queryForObject("select price from prices where sku = ?", Integer.class, sku);
    }

    @CacheEvict(cacheNames = "prices", key = "#sku")
    public void change(String sku, int price) {
      database.update("merge into prices values (?, ?)", sku, price);
    }
  }

  @Component
  static class Reports {
    private final AtomicInteger sent = new AtomicInteger();

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void send() {
      sent.incrementAndGet();
    }

    public int sent() {
      return sent.get();
    }
  }

  @Component
  @EnableScheduling
  static class Reindexing {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator(name = "reindex")
    public void reindex() {
      runs.incrementAndGet();
    }

    public int runs() {
      return runs.get();
    }
  }
}
