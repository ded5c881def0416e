package io.memberlist.sample.demo;

import io.memberlist.Memberlist;
import io.memberlist.sample.PriceList;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.events.ClusterEvents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Configures the cached price list, both in the application and in each demo node's own context.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnDemoNodes
@EnableCaching
class DemoPrices {

  static final String PRODUCT = "coffee";

  /** The stand-in database that all nodes of this process read on a cache miss. */
  record Database(Map<String, Integer> cents) {}

  @Bean
  @ConditionalOnMissingBean
  Database demoDatabase() {
    return new Database(new ConcurrentHashMap<>(Map.of(PRODUCT, 420)));
  }

  @Bean
  CacheManager cacheManager() {
    return new ConcurrentMapCacheManager(PriceList.CACHE);
  }

  @Bean
  PriceList priceList(Database database) {
    return new PriceList(database.cents());
  }

  /**
   * Creates a demo node's Spring context, whose cache shares evictions as if {@code
   * memberlist.cache-eviction} were enabled.
   */
  static ConfigurableApplicationContext contextOf(
      Memberlist node, ClusterEvents events, Database database, ConfigurableEnvironment settings) {
    var context = new AnnotationConfigApplicationContext();
    context.setEnvironment(settings);
    var beans = context.getBeanFactory();
    beans.registerSingleton("memberlist", node);
    beans.registerSingleton("demoDatabase", database);
    context.registerBean(
        CacheEvictions.class,
        () ->
            new CacheEvictions(
                Set.of(PriceList.CACHE),
                Set.of(),
                Set.of(),
                () -> List.of(events),
                () -> beans.getBeanProvider(CacheManager.class)));
    context.register(DemoPrices.class);
    context.refresh();
    return context;
  }
}
