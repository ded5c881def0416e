package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.LoadBalancerEnvironmentPropertyUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Configures the context that Spring Cloud creates for each service. It is not a
 * {@code @Configuration}, so that no component scan picks it up. It is public, because code that is
 * generated ahead of time names it in a package of Spring Cloud.
 */
public class MemberlistLoadBalancerClientConfiguration {

  private static final String CONFIGURATIONS = "configurations";
  private static final String ZONE = "zone-preference";
  private static final String WEIGHTED = "weighted";
  private static final String SAME_INSTANCE = "same-instance-preference";
  private static final String STICKY = "request-based-sticky-session";

  @Bean
  @ConditionalOnMissingBean(ServiceInstanceListSupplier.class)
  @Conditional(KnownConfiguration.class)
  RecentFailures memberlistRecentFailures(MemberlistDiscoveryProperties properties) {
    return new RecentFailures(properties.getAvoidAfterFailure());
  }

  @Bean
  @ConditionalOnMissingBean(ServiceInstanceListSupplier.class)
  @Conditional(KnownConfiguration.class)
  ServiceInstanceListSupplier memberlistServiceInstanceListSupplier(
      ConfigurableApplicationContext context,
      Environment environment,
      Instances instances,
      Memberlist memberlist,
      MemberlistDiscoveryProperties properties,
      RecentFailures failures) {
    var members =
        new MemberlistServiceInstanceListSupplier(
            environment.getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME),
            instances,
            failures,
            zone(context, properties),
            properties.isNearestFirst() ? memberlist.config().name() : null);
    var builder =
        ServiceInstanceListSupplier.builder()
            .withBase(
                new OrderedRegistries(members, instances, properties, OtherClients.of(context)));
    if (is(environment, WEIGHTED)) {
      builder.withWeighted();
    } else if (is(environment, SAME_INSTANCE)) {
      builder.withSameInstancePreference();
    } else if (is(environment, STICKY)) {
      builder.withRequestBasedStickySession();
    }
    return builder.build(context);
  }

  @Bean
  InitializingBean memberlistCachedInstances(Heartbeats heartbeats) {
    return () -> CachedInstances.watch(heartbeats);
  }

  /**
   * Adds routing by request header, if one is configured, to the starter's and the application's
   * instance suppliers.
   */
  @Bean
  static BeanPostProcessor memberlistOwnerRouting(ApplicationContext context) {
    return new OwnerRoutingPostProcessor(context);
  }

  /**
   * Matches if the load balancer's {@code configurations} property is unset or has a value that the
   * starter's supplier supports. Other values, such as {@code health-check}, are left to Spring
   * Cloud's own supplier, which also queries the memberlist discovery clients.
   */
  static final class KnownConfiguration implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var environment = context.getEnvironment();
      return LoadBalancerEnvironmentPropertyUtils.equalToOrMissingForClientOrDefault(
              environment, CONFIGURATIONS, "default")
          || Stream.of(ZONE, WEIGHTED, SAME_INSTANCE, STICKY).anyMatch(one -> is(environment, one));
    }
  }

  private static boolean is(Environment environment, String configuration) {
    return LoadBalancerEnvironmentPropertyUtils.equalToForClientOrDefault(
        environment, CONFIGURATIONS, configuration);
  }

  /** Supplies the local zone, which a refresh may change, or null if zone preference is off. */
  private static Supplier<@Nullable String> zone(
      ConfigurableApplicationContext context, MemberlistDiscoveryProperties properties) {
    if (!is(context.getEnvironment(), ZONE)) {
      return () -> null;
    }
    var springCloud = context.getBean(LoadBalancerZoneConfig.class);
    return () -> properties.getZone() != null ? properties.getZone() : springCloud.getZone();
  }
}
