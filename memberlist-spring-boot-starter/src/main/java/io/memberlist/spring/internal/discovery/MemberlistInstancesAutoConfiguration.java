package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;

/** Auto-configuration for Spring Cloud discovery clients and load balancing across members. */
@AutoConfiguration(
    after = MemberlistAutoConfiguration.class,
    beforeName = {
      "org.springframework.cloud.client.CommonsClientAutoConfiguration",
      "org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration",
      "org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration"
    })
@ConditionalOnClass(ServiceInstance.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnSwitch(value = "memberlist.discovery.enabled", byDefault = true)
@ConditionalOnBean(name = "memberlistNodeTags")
@ConditionalOnSingleCandidate(Memberlist.class)
public final class MemberlistInstancesAutoConfiguration {

  private static final String ADMIN_SERVER =
      "de.codecentric.boot.admin.server.cloud.discovery.InstanceDiscoveryListener";

  MemberlistInstancesAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  Instances memberlistInstances(
      Memberlist memberlist, MemberlistDiscoveryProperties properties, ResourceLoader resources) {
    var configured = properties.getListUnavailable();
    return new Instances(
        memberlist,
        Instances.Suspects.valueOf(properties.getSuspects().name()),
        configured != null
            ? configured
            : ClassUtils.isPresent(ADMIN_SERVER, resources.getClassLoader()));
  }

  @Bean
  @ConditionalOnMissingBean
  Heartbeats memberlistHeartbeats(
      Instances instances, ConfigurableApplicationContext context, FeatureNode features) {
    return new Heartbeats(instances, context, features.node().config().name());
  }

  /**
   * Creates a fallback registration. That of another registry, such as Eureka, takes precedence,
   * because Spring Cloud expects only one {@link Registration} bean.
   */
  @Bean
  @Fallback
  @ConditionalOnMissingBean(Registration.class)
  @ConditionalOnBean(ServiceAnnouncement.class)
  MemberlistRegistration memberlistRegistration(Memberlist memberlist, AnnouncedTags tags) {
    return new MemberlistRegistration(memberlist, tags);
  }

  @Bean
  @Fallback
  @ConditionalOnMissingBean(ServiceRegistry.class)
  @ConditionalOnBean(ServiceAnnouncement.class)
  MemberlistServiceRegistry memberlistServiceRegistry(
      ServiceAnnouncement announcement, ObjectProvider<OtherRegistry> other) {
    return new MemberlistServiceRegistry(
        out -> {
          announcement.setOutOfService(out);
          other.ifAvailable(registry -> registry.setOutOfService(out));
        },
        announcement::isUp);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBlockingDiscoveryEnabled
  static class Blocking {
    @Bean
    @ConditionalOnMissingBean
    MemberlistDiscoveryClient memberlistDiscoveryClient(
        Instances instances, MemberlistDiscoveryProperties properties) {
      return new InstancesDiscoveryClient(instances, properties.getOrder());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Flux.class)
  @ConditionalOnReactiveDiscoveryEnabled
  static class Reactive {
    @Bean
    @ConditionalOnMissingBean
    MemberlistReactiveDiscoveryClient reactiveMemberlistDiscoveryClient(
        Instances instances, MemberlistDiscoveryProperties properties) {
      return new MemberlistReactiveDiscoveryClient(instances, properties.getOrder());
    }
  }

  /** Configures load balancing without a cache, because the members are always current. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ServiceInstanceListSupplier.class)
  @LoadBalancerClients(
      defaultConfiguration = {
        MemberlistLoadBalancerClientConfiguration.class,
        LoadBalancerConfigurationOrder.class
      })
  static class LoadBalancer {}
}
