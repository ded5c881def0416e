package io.memberlist.research.topics;

import com.github.benmanes.caffeine.cache.Cache;
import java.util.List;
import org.infinispan.configuration.cache.CacheMode;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** The caches whose evictions are compared. Each has three instances of the same service. */
enum SharedCache {
  /** Caffeine with the starter. */
  MEMBERLIST {
    @Override
    List<Instance> start() {
      return SpringCluster.start(
              Application.class, INSTANCES, "memberlist.cache-eviction.enabled=true")
          .stream()
          .<Instance>map(WithCaffeine::new)
          .toList();
    }
  },

  /** Infinispan's invalidation, which does not wait for the others either. */
  INFINISPAN_ASYNC {
    @Override
    List<Instance> start() throws Exception {
      return InfinispanInstance.start(CacheMode.INVALIDATION_ASYNC);
    }
  },

  /** The same with a round trip in each call. */
  INFINISPAN_SYNC {
    @Override
    List<Instance> start() throws Exception {
      return InfinispanInstance.start(CacheMode.INVALIDATION_SYNC);
    }
  };

  static final int INSTANCES = 3;
  static final String NAME = "prices";

  /** Starts a cluster, which runs until the process exits. */
  abstract List<Instance> start() throws Exception;

  interface Instance {
    Prices prices();

    /** Stores an entry on this instance alone. */
    void load(Object key);

    long entries();
  }

  public record Sku(String shop, long id) {}

  static class Prices {
    @Cacheable(NAME)
    public String of(Object key) {
      return "9.99";
    }

    @CacheEvict(NAME)
    public void changed(Object key) {}
  }

  @EnableAutoConfiguration
  @EnableCaching
  static class Application {
    @Bean
    CaffeineCacheManager cacheManager() {
      return new CaffeineCacheManager();
    }

    @Bean
    Prices prices() {
      return new Prices();
    }
  }

  private record WithCaffeine(@Override Prices prices, Cache<?, ?> store) implements Instance {

    WithCaffeine(ApplicationContext context) {
      this(
          context.getBean(Prices.class),
          (Cache<?, ?>) context.getBean(CacheManager.class).getCache(NAME).getNativeCache());
    }

    @Override
    public void load(Object key) {
      prices.of(key);
    }

    @Override
    public long entries() {
      return store.estimatedSize();
    }
  }
}
