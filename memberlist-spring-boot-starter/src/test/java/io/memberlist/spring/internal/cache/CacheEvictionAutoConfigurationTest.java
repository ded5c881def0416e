package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.actuate.MemberlistMetricsAutoConfiguration;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Excluding auto-configurations decides on the beans and meters of caches. */
@Tag("boot")
class CacheEvictionAutoConfigurationTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withBean(CacheManager.class, ConcurrentMapCacheManager::new)
          .withPropertyValues(
              "memberlist.auto-startup=false",
              "memberlist.cache-eviction.enabled=true",
              "memberlist.cache-eviction.caches=prices");

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    MemberlistAutoConfiguration.class,
    MemberlistCacheEvictionAutoConfiguration.class,
    MemberlistClusterEventsAutoConfiguration.class,
    MemberlistMetricsAutoConfiguration.class
  })
  static class All {}

  private ApplicationContextRunner excluding(Class<?> type) {
    return runner
        .withUserConfiguration(All.class)
        .withPropertyValues("spring.autoconfigure.exclude=" + type.getName());
  }

  private static boolean hasCacheMeters(ApplicationContext context) {
    var registry = new SimpleMeterRegistry();
    context.getBeanProvider(MeterBinder.class).forEach(binder -> binder.bindTo(registry));
    return registry.find("memberlist.cache.clears").tag("cache", "prices").meter() != null;
  }

  @Test
  void cachesCanBeExcludedAloneOrWithTheNode() {
    excluding(MemberlistCacheEvictionAutoConfiguration.class)
        .run(context ->
            assertThat(context)
                .doesNotHaveBean(CacheEvictions.class)
                .hasSingleBean(ClusterEvents.class));
    excluding(MemberlistAutoConfiguration.class)
        .run(context -> assertThat(context).doesNotHaveBean(CacheEvictions.class));
  }

  @Test
  void aBeanNamedLikeTheClustersMetersLeavesThoseOfTheCaches() {
    runner
        .withUserConfiguration(All.class)
        .withBean("memberlistClusterMetrics", MeterBinder.class, () -> registry -> {})
        .run(context -> assertThat(hasCacheMeters(context)).isTrue());
  }
}
