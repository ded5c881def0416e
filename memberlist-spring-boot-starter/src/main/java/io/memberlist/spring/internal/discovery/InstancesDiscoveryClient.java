package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import java.util.List;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;

/** Lists the {@link Instances} for Spring Cloud. */
final class InstancesDiscoveryClient extends MemberlistDiscoveryClient
    implements AopInfrastructureBean {

  private final Instances instances;
  private final int order;

  /**
   * Creates a client for the given instances.
   *
   * @param instances the service instances in the cluster
   * @param order the order of this client among discovery clients
   */
  InstancesDiscoveryClient(Instances instances, int order) {
    this.instances = instances;
    this.order = order;
  }

  @Override
  public String description() {
    return "Memberlist Discovery Client";
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    return List.copyOf(instances.listed(serviceId));
  }

  @Override
  public List<String> getServices() {
    return instances.listedServices();
  }

  /**
   * Verifies that discovery is available.
   *
   * @throws IllegalStateException if the node is stopped
   */
  @Override
  public void probe() {
    if (!instances.available()) {
      throw new IllegalStateException("the memberlist node is not running");
    }
  }

  @Override
  public int getOrder() {
    return order;
  }
}
