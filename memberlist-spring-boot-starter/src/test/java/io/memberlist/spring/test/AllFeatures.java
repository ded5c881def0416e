package io.memberlist.spring.test;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application that has every feature of the starter switched on. */
public final class AllFeatures {

  public static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  public static final List<String> PROPERTIES =
      List.of(
          "spring.application.name=shop",
          "spring.cloud.bus.enabled=true",
          "memberlist.secret-key=" + KEY,
          "memberlist.cache-eviction.enabled=true",
          "memberlist.encryption.rotation.enabled=true",
          "memberlist.join.jdbc.enabled=true",
          "memberlist.ui.enabled=true",
          "memberlist.websocket.enabled=true");

  private AllFeatures() {}

  @ClusterEvent("all-features-sold")
  record Sold(String sku) {}

  @ClusterRequest("all-features-stock")
  record Stock(String sku) implements Question<Integer> {}

  /** The beans of all features. A test can also import those of one. */
  @Import({
    Broker.class,
    Caches.class,
    Database.class,
    Shards.class,
    Jobs.class,
    Events.class,
    Requests.class
  })
  public static class Beans {}

  @EnableWebSocketMessageBroker
  public static class Broker implements WebSocketMessageBrokerConfigurer {

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/chat");
    }
  }

  @EnableCaching
  public static class Caches {

    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  public static class Database {

    @Bean
    DataSource dataSource() {
      var database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
      return database;
    }
  }

  public static class Shards {

    Shards(ObjectProvider<Ownership> ownership) {
      ownership.ifAvailable(each -> each.shards("tenants", 8));
    }
  }

  @EnableScheduling
  public static class Jobs {

    @Scheduled(cron = "0 0 2 1 1 *")
    @RunOnCoordinator
    public void report() {}
  }

  public static class Events {

    @EventListener
    public void sold(Sold event) {}
  }

  public static class Requests {

    @ClusterRequestHandler
    public Integer stock(Stock question) {
      return 1;
    }
  }

  /** Starts it with a further configuration class and further properties. */
  public static TestApplication start(Class<?> configuration, String... properties) {
    var all = new ArrayList<>(PROPERTIES);
    all.addAll(List.of(properties));
    return TestApplication.start(List.of(Beans.class, configuration), all.toArray(String[]::new));
  }
}
