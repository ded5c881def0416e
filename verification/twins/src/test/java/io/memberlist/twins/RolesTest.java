package io.memberlist.twins;

import static io.memberlist.twins.CacheTwinsTest.caching;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.twins.runner.Trio;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** Instances of one application that have different beans, as with profiles. */
@Tag("long")
class RolesTest {

  static class Prices {
    private final AtomicInteger loads = new AtomicInteger();

    @Cacheable("prices")
    int of(String sku) {
      return loads.incrementAndGet();
    }
  }

  @EnableCaching
  static class Roles {
    private static final String IS_IMPORTER = "'${memberlist.name}' == 'instance-3'";

    @Bean
    @ConditionalOnExpression("!(" + IS_IMPORTER + ")")
    Prices prices() {
      return new Prices();
    }

    @Bean
    ApplicationRunner work(ObjectProvider<Prices> prices, CacheManager caches) {
      return _ -> {
        if (prices.getIfAvailable() instanceof Prices web) {
          web.of("tea");
        } else {
          caches.getCache("prices").clear();
        }
      };
    }
  }

  @Test
  void anImportersClearReachesTheCopiesThatOnlyTheOthersAnnotate() {
    try (var trio = new Trio(caching(Roles.class))) {
      assertThat(trio.first(Prices.class).of("tea")).isEqualTo(2);
    }
  }
}
