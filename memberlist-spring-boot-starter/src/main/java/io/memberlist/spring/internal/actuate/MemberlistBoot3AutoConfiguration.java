package io.memberlist.spring.internal.actuate;

import io.memberlist.spring.internal.boot3.Boot3CacheMeters;
import io.memberlist.spring.internal.boot3.Boot3Health;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.spi.HealthChecks;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for health and cache metrics on Spring Boot 3.5, where the required types have
 * different names than in Spring Boot 4.
 */
@AutoConfiguration(after = MemberlistCacheEvictionAutoConfiguration.class)
// Only Spring Boot 3 has a class of this name.
@ConditionalOnClass(name = "org.springframework.boot.BootstrapRegistry")
public final class MemberlistBoot3AutoConfiguration {

  MemberlistBoot3AutoConfiguration() {}

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthContributor")
  @Import(Boot3Health.class)
  static class Health {

    @Bean
    @Lazy
    HealthChecks memberlistHealthChecks(ConfigurableListableBeanFactory beans) {
      return NodeHealth.ofAll(beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.springframework.boot.actuate.metrics.cache.CacheMeterBinderProvider",
        "io.micrometer.core.instrument.binder.MeterBinder"
      })
  @ConditionalOnBean(CacheEvictions.class)
  @Import(Boot3CacheMeters.class)
  static class CacheMeters {}
}
