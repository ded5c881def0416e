package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.internal.ownership.NodeOwnership;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ApplicationContext;
import org.springframework.util.StringUtils;

/**
 * Wraps a service's instance supplier in an {@link OwnerRouting} if a routing header is configured.
 */
final class OwnerRoutingPostProcessor implements BeanPostProcessor {

  private final ApplicationContext context;

  OwnerRoutingPostProcessor(ApplicationContext context) {
    this.context = context;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // Skip the retry-aware supplier, because the supplier that it wraps is already processed.
    if (!(bean instanceof ServiceInstanceListSupplier supplier)
        || bean instanceof RetryAwareServiceInstanceListSupplier) {
      return bean;
    }
    var header = context.getEnvironment().getProperty("memberlist.ownership.routing-header", "");
    if (!StringUtils.hasText(header)) {
      return bean;
    }
    var service = supplier.getServiceId();
    var instances = context.getBean(Instances.class);
    var failures = context.getBeanProvider(RecentFailures.class).getIfUnique();
    return new OwnerRouting(
        supplier,
        header.strip(),
        NodeOwnership.in(context).ownersOf(service),
        () -> failures == null ? instances.of(service) : failures.avoid(instances.of(service)));
  }
}
