package io.memberlist.compatibility;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.Question;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application that uses every feature which adds a meter or a field of the endpoint. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@EnableWebSocketMessageBroker
class EveryFeature implements WebSocketMessageBrokerConfigurer {

  private static final String YEARLY = "0 0 2 1 1 *";

  @ClusterRequest("greeting")
  record Greeting() implements Question<String> {}

  /** Starts an instance, which finds the others through the database. */
  static ConfigurableApplicationContext start(String name, String... properties) {
    return new SpringApplicationBuilder(EveryFeature.class)
        .properties(
            "spring.application.name=shop",
            "spring.main.banner-mode=off",
            "server.address=127.0.0.1",
            "server.port=0",
            "management.endpoints.web.exposure.include=memberlist",
            "memberlist.name=" + name,
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.tags.colour=blue",
            "memberlist.leave.propagation-delay=0",
            "memberlist.secret-key=AAECAwQFBgcICQoLDA0ODw==",
            "memberlist.encryption.rotation.enabled=true",
            "memberlist.join.jdbc.enabled=true",
            "memberlist.join.jdbc.initialize-schema=always",
            "memberlist.coordinator.settle-time=0",
            "memberlist.cache-eviction.enabled=true",
            "memberlist.websocket.enabled=true")
        .properties(properties)
        .run();
  }

  @Override
  public void registerStompEndpoints(StompEndpointRegistry registry) {
    registry.addEndpoint("/chat");
  }

  @Bean
  MeterRegistry meters() {
    return new SimpleMeterRegistry();
  }

  @Bean
  DataSource database() {
    return new DriverManagerDataSource("jdbc:h2:mem:every-feature;DB_CLOSE_DELAY=-1");
  }

  @Bean
  CacheManager caches() {
    return new ConcurrentMapCacheManager("prices");
  }

  @Bean
  Shards shards(Ownership ownership) {
    return ownership.shards("outbox", 4);
  }

  @Bean
  Work work() {
    return new Work();
  }

  static class Work {
    @Scheduled(cron = YEARLY)
    @RunOnCoordinator(name = "billing")
    public void bill() {
      throw new IllegalStateException("A failed run has the most fields");
    }

    /** Gets advice, because it runs on every instance. */
    @Scheduled(cron = YEARLY)
    public void sweep() {}

    @ClusterRequestHandler
    public String greet(Greeting request) {
      return "hello";
    }
  }

  /** Reports states of jobs and caches that would take long to bring about. */
  @Bean
  FeatureStatus rareStates() {
    return new FeatureStatus() {
      @Override
      public List<JobStatus> jobs() {
        var now = Instant.now();
        var run = new JobStatus.Run("a", now, Duration.ZERO, "Failure");
        var removed = JobStatus.Origin.REMOVED;
        return List.of(
            new JobStatus("report", "cron " + YEARLY, "a", run),
            new JobStatus("running", null, "a", null, null, removed, now, null, null, null),
            new JobStatus("waiting", null, "a", null, null, removed, null, null, now, "running"));
      }

      @Override
      public List<CacheStatus> sharedCaches() {
        var clear = new CacheStatus.Clear(Instant.now(), "gap", "b has failed");
        return List.of(new CacheStatus("labels", List.of(clear)));
      }
    };
  }
}
