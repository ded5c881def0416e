package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The reactive counterpart of {@link MemberlistDiscoveryClient}. */
public final class MemberlistReactiveDiscoveryClient
    implements ReactiveDiscoveryClient, AopInfrastructureBean {

  private final Instances instances;
  private final int order;

  /**
   * Creates a client for the given instances.
   *
   * @param instances the service instances in the cluster
   * @param order the order of this client among discovery clients
   */
  MemberlistReactiveDiscoveryClient(Instances instances, int order) {
    this.instances = instances;
    this.order = order;
  }

  @Override
  public String description() {
    return "Memberlist Reactive Discovery Client";
  }

  @Override
  public Flux<ServiceInstance> getInstances(String serviceId) {
    return Flux.defer(() -> Flux.fromIterable(instances.listed(serviceId)));
  }

  @Override
  public Flux<String> getServices() {
    return Flux.defer(() -> Flux.fromIterable(instances.listedServices()));
  }

  /** Fails if the node is stopped. */
  @Override
  public Mono<Void> reactiveProbe() {
    return Mono.defer(() ->
        instances.available()
            ? Mono.empty()
            : Mono.error(new IllegalStateException("the memberlist node is not running")));
  }

  @Override
  public int getOrder() {
    return order;
  }
}
