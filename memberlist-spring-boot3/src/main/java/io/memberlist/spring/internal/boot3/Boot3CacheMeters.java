package io.memberlist.spring.internal.boot3;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.metrics.cache.CacheMeterBinderProvider;
import org.springframework.boot.actuate.metrics.cache.CacheMetricsRegistrar;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.InfrastructureProxy;

/** Spring Boot chooses the meters of a cache by its class, which the starter's wrapper hides. */
@Configuration(proxyBeanMethods = false)
public final class Boot3CacheMeters {

  Boot3CacheMeters() {}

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
