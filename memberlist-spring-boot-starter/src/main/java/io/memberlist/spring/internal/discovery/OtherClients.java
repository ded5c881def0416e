package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import io.memberlist.spring.internal.discovery.OrderedRegistries.Registry;
import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

/**
 * Finds the discovery clients of other registries, and caches their results as Spring Cloud would.
 */
final class OtherClients {

  private final ConfigurableApplicationContext context;
  private final List<Registry> registries = new ArrayList<>();

  private OtherClients(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /**
   * Returns the other registries. Their reactive clients are used only if there is no blocking
   * client.
   */
  static List<Registry> of(ConfigurableApplicationContext context) {
    var found = new OtherClients(context);
    var environment = context.getEnvironment();
    var blocking = context.getBeanProvider(DiscoveryClient.class).orderedStream().toList();
    for (var client : blocking) {
      if (!(client instanceof CompositeDiscoveryClient
          || client instanceof MemberlistDiscoveryClient)) {
        found.add(
            client.getOrder(), new DiscoveryClientServiceInstanceListSupplier(client, environment));
      }
    }
    if (blocking.isEmpty()) {
      for (var client : context.getBeanProvider(ReactiveDiscoveryClient.class)) {
        if (!(client instanceof ReactiveCompositeDiscoveryClient
            || client instanceof MemberlistReactiveDiscoveryClient)) {
          found.add(
              client.getOrder(),
              new DiscoveryClientServiceInstanceListSupplier(client, environment));
        }
      }
    }
    return found.registries;
  }

  private void add(int order, ServiceInstanceListSupplier supplier) {
    if (context.getBeanProvider(LoadBalancerCacheManager.class).getIfAvailable() == null) {
      // Skip withCaching(), which would warn of the missing cache manager for each registry.
      registries.add(new Registry(order, supplier));
      return;
    }
    var base = registries.isEmpty() ? supplier : new OwnCacheKey(supplier, registries.size());
    var cached = ServiceInstanceListSupplier.builder().withBase(base).withCaching().build(context);
    registries.add(new Registry(order, cached));
  }

  /**
   * Gives a registry its own cache key. Spring Cloud's cache is keyed by service id, which is the
   * same for all registries.
   */
  private static final class OwnCacheKey extends DelegatingServiceInstanceListSupplier {
    private final int number;

    OwnCacheKey(ServiceInstanceListSupplier delegate, int number) {
      super(delegate);
      this.number = number;
    }

    @Override
    public String getServiceId() {
      return super.getServiceId() + "#" + number;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return delegate.get();
    }
  }
}
