package io.memberlist.spring.autoconfigure.cloud;

import io.memberlist.Internal;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistDiscoveryProperties;
import io.memberlist.spring.discovery.Instances;
import io.memberlist.spring.discovery.MemberlistServiceInstanceListSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Configures the context that Spring Cloud creates for each service; not a {@code @Configuration},
 * so that no component scan picks it up.
 *
 * @hidden
 */
@Internal
public class MemberlistLoadBalancerClientConfiguration {

  private static final String CONFIGURATIONS = "configurations";

  @Bean
  @ConditionalOnMissingBean(ServiceInstanceListSupplier.class)
  @Conditional(KnownConfiguration.class)
  ServiceInstanceListSupplier memberlistServiceInstanceListSupplier(
      ConfigurableApplicationContext context,
      Environment environment,
      Instances instances,
      Memberlist memberlist,
      MemberlistDiscoveryProperties properties) {
    var serviceId = environment.getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
    return new MemberlistServiceInstanceListSupplier(
        serviceId,
        instances,
        zone(environment, properties),
        properties.isNearestFirst() ? memberlist.config().name() : null,
        fallbackSupplier(context));
  }

  /**
   * Matches the default and the zone-preference configuration. Any other, such as sticky sessions,
   * is left to Spring Cloud, whose own supplier also queries the memberlist discovery clients.
   */
  static final class KnownConfiguration implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var environment = context.getEnvironment();
      return LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(
              environment, CONFIGURATIONS, "default")
          || prefersZone(environment);
    }
  }

  private static boolean prefersZone(Environment environment) {
    return LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(
        environment, CONFIGURATIONS, "zone-preference");
  }

  /** Returns the local zone, or null unless zone preference is configured. */
  private static @Nullable String zone(
      Environment environment, MemberlistDiscoveryProperties properties) {
    if (!prefersZone(environment)) {
      return null;
    }
    var configured = properties.getZone();
    return configured != null
        ? configured
        : environment.getProperty("spring.cloud.loadbalancer.zone");
  }

  /**
   * Returns Spring Cloud's standard supplier, which finds the instances of other discovery clients.
   */
  private static @Nullable ServiceInstanceListSupplier fallbackSupplier(
      ConfigurableApplicationContext context) {
    var builder = ServiceInstanceListSupplier.builder();
    if (hasBean(context, DiscoveryClient.class)) {
      builder.withBlockingDiscoveryClient();
    } else if (hasBean(context, ReactiveDiscoveryClient.class)) {
      builder.withDiscoveryClient();
    } else {
      return null;
    }
    builder.withCaching();
    if (prefersZone(context.getEnvironment())) {
      builder.withZonePreference();
    }
    return builder.build(context);
  }

  private static boolean hasBean(BeanFactory beans, Class<?> type) {
    return beans.getBeanProvider(type).stream().findAny().isPresent();
  }
}
