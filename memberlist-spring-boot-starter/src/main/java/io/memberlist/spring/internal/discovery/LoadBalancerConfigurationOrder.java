package io.memberlist.spring.internal.discovery;

import java.util.List;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfiguration;
import org.springframework.core.PriorityOrdered;

/**
 * Moves the starter's configuration of a load balancer behind the application's, and Spring Cloud's
 * behind both. The first to define an instance supplier wins, and Spring Cloud registers default
 * configurations in no defined order. {@code @Order} cannot place one behind those that have none.
 * The class is public for code that is generated ahead of time.
 */
public final class LoadBalancerConfigurationOrder
    implements BeanDefinitionRegistryPostProcessor, PriorityOrdered {

  private static final List<Class<?>> LAST =
      List.of(
          MemberlistLoadBalancerClientConfiguration.class, LoadBalancerClientConfiguration.class);

  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    for (var type : LAST) {
      for (var name : registry.getBeanDefinitionNames()) {
        var definition = registry.getBeanDefinition(name);
        if (type.getName().equals(definition.getBeanClassName())) {
          registry.removeBeanDefinition(name);
          registry.registerBeanDefinition(name, definition);
        }
      }
    }
  }

  /** Runs before Spring reads the configurations. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
