package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A caller whose supplier of instances uses Spring Cloud's cache stops calling one that stops. */
@Tag("boot")
@Tag("sockets")
class CachedInstancesTest {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String NO_WEB = "spring.main.web-application-type=none";
  private static final String NO_EXPIRY = "spring.cloud.loadbalancer.cache.ttl=1h";

  static class Caching {
    @Bean
    ServiceInstanceListSupplier instances(ConfigurableApplicationContext context) {
      return ServiceInstanceListSupplier.builder()
          .withBlockingDiscoveryClient()
          .withCaching()
          .build(context);
    }
  }

  @LoadBalancerClients(defaultConfiguration = Caching.class)
  static class Caller {}

  private static int instancesOfStock(TestApplication caller) {
    var factory = caller.context().getBean(LoadBalancerClientFactory.class);
    return factory
        .getInstance("stock", ServiceInstanceListSupplier.class)
        .get()
        .blockFirst()
        .size();
  }

  @Test
  void theCacheIsEmptiedWhenAnInstanceStops() {
    try (var caller = TestApplication.start(List.of(Caller.class), NO_WEB, NO_EXPIRY)) {
      try (var _ =
          TestApplication.start(
              NO_WEB,
              "spring.application.name=stock",
              "memberlist.discovery.port=8080",
              "memberlist.join.seeds=" + caller.seed())) {
        await().atMost(LONG).until(() -> instancesOfStock(caller) == 1);
      }

      await().atMost(LONG).until(() -> instancesOfStock(caller) == 0);
    }
  }

  @Test
  void andAgainAfterALookupThatWasUnderWayHasStoredTheOldList() {
    try (var caller = TestApplication.start(NO_WEB, NO_EXPIRY, "memberlist.auto-startup=false")) {
      assertThat(instancesOfStock(caller)).isZero();
      var cache =
          caller
              .context()
              .getBean(LoadBalancerCacheManager.class)
              .getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
      cache.put("stock", List.of("old"));

      caller.context().publishEvent(new HeartbeatEvent(this, 1));
      assertThat(cache.get("stock")).isNull();
      cache.put("stock", List.of("old"));

      await().atMost(LONG).until(() -> cache.get("stock") == null);
    }
  }
}
