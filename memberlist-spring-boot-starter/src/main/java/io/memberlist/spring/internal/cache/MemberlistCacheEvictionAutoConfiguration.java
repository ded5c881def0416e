package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.config.PropertyBinder;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashSet;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.InfrastructureProxy;
import org.springframework.core.env.Environment;

/** Auto-configuration for cluster-wide cache eviction. */
@AutoConfiguration(after = MemberlistClusterEventsAutoConfiguration.class)
@ConditionalOnBean(MemberlistAutoConfiguration.class)
@Lazy(false) // The constructor may have to fail the start.
public final class MemberlistCacheEvictionAutoConfiguration {

  MemberlistCacheEvictionAutoConfiguration(
      ConfigurableListableBeanFactory beans, Environment environment) {
    var binder = PropertyBinder.of(beans, environment);
    refuseUnseenSwitch(binder, environment);
    refuseListWithoutSwitch(binder);
  }

  /** Spring evaluates conditions before it reads the files of a placeholder configurer. */
  private static void refuseUnseenSwitch(Binder binder, Environment environment) {
    if (switchIn(binder).equalsIgnoreCase("true")
        && !switchIn(Binder.get(environment)).equalsIgnoreCase("true")) {
      throw new InvalidMemberlistPropertyException(
          new PropertyViolations("memberlist.cache-eviction.")
              .refuse(
                  "enabled",
                  true,
                  "has no effect in the file of a PropertySourcesPlaceholderConfigurer, so caches"
                      + " would go stale. Load that file with spring.config.import")
              .all());
    }
  }

  private static String switchIn(Binder binder) {
    return binder
        .bind("memberlist.cache-eviction.enabled", String.class)
        .orElseGet(() -> "")
        .strip();
  }

  private static void refuseListWithoutSwitch(Binder binder) {
    var caches = binder.bind("memberlist.cache-eviction.caches", Bindable.listOf(String.class));
    if (caches.isBound() && !caches.get().isEmpty() && switchIn(binder).isEmpty()) {
      throw new InvalidMemberlistPropertyException(
          new PropertyViolations("memberlist.cache-eviction.")
              .refuse(
                  "caches",
                  caches.get(),
                  "would go stale, because eviction is off by default. Set"
                      + " 'memberlist.cache-eviction.enabled' to true, or to false if they are"
                      + " not meant to be shared here")
              .all());
    }
  }

  /** Shares cache evictions if {@code memberlist.cache-eviction.enabled} is true. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnSwitch("memberlist.cache-eviction.enabled")
  @EnableConfigurationProperties(MemberlistCacheEvictionProperties.class)
  static class Caches {

    /**
     * Creates the bean, which is a post-processor and so is created before ordinary beans. It
     * therefore binds its properties directly and looks up other beans lazily.
     */
    @Bean
    @ConditionalOnNotInherited
    static CacheEvictions memberlistCacheEvictions(
        ConfigurableListableBeanFactory beans,
        Environment environment,
        ObjectProvider<ClusterEventPublisher> publishers,
        ObjectProvider<CacheManager> managers) {
      var properties =
          PropertyBinder.of(beans, environment)
              .bindOrCreate(
                  "memberlist.cache-eviction",
                  Bindable.of(MemberlistCacheEvictionProperties.class));
      return new CacheEvictions(
          new LinkedHashSet<>(properties.getCaches()),
          properties.getExclude(),
          DeclaredManagers.of(properties.getLocalManagers(), properties.getSharedStoreManagers()),
          () -> publishers.stream().toList(),
          () -> managers,
          new EvictionSender());
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    @ConditionalOnClass(name = "org.springframework.transaction.TransactionManager")
    static EvictingMethods memberlistEvictingMethods(ObjectProvider<CacheOperationSource> source) {
      return new EvictingMethods(source.getIfUnique());
    }

    @Bean
    static ScheduledRuns memberlistScheduledRuns() {
      return new ScheduledRuns();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class EvictionMeters {

      @Bean
      CacheMeters memberlistCacheMetrics(BeanFactory beans) {
        return new CacheMeters(beans);
      }
    }

    /**
     * Unwraps a shared cache for Spring Boot's cache metrics, which are chosen by the cache's
     * class.
     */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({CacheMeterBinderProvider.class, MeterBinder.class})
    static class Meters {

      @Bean
      CacheMeterBinderProvider<Cache> memberlistCacheMeterBinderProvider(
          ObjectProvider<CacheMeterBinderProvider<?>> providers) {
        return (cache, tags) -> {
          if (cache instanceof InfrastructureProxy proxy
              && proxy.getWrappedObject() instanceof Cache target) {
            return registry ->
                new CacheMetricsRegistrar(registry, providers.orderedStream().toList())
                    .bindCacheToRegistry(target, Tags.of(tags).stream().toArray(Tag[]::new));
          }
          return null;
        };
      }
    }
  }
}
