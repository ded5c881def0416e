package io.memberlist.spring.internal.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/** Spring Cloud's load balancers serve calls by name until the application's beans have ended. */
@Tag("boot")
@Tag("sockets")
class LoadBalancersAtShutdownTest {

  /** Stands for an executor that finishes its tasks when it is destroyed. */
  static class Background implements DisposableBean {
    Runnable task;

    @Override
    public void destroy() {
      task.run();
    }
  }

  static class Registry implements DiscoveryClient {
    @Override
    public String description() {
      return "one instance of stock";
    }

    @Override
    public List<ServiceInstance> getInstances(String service) {
      return List.of(new DefaultServiceInstance("stock-1", service, "127.0.0.1", 8081, false));
    }

    @Override
    public List<String> getServices() {
      return List.of("stock");
    }
  }

  /** A closed factory would start a second load balancer, which nothing would close. */
  @Test
  void aBeanThatCallsByNameWhenItIsDestroyedStillHasTheSameLoadBalancer() {
    var ports = new ArrayList<Integer>();
    var balancers = new HashSet<Object>();

    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class,
                LoadBalancerAutoConfiguration.class,
                BlockingLoadBalancerClientAutoConfiguration.class))
        .withPropertyValues(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0")
        .withBean(Background.class)
        .withBean(Registry.class)
        .run(context -> {
          var client = context.getBean(LoadBalancerClient.class);
          var factory = context.getBean(LoadBalancerClientFactory.class);
          Runnable call =
              () -> {
                ports.add(client.choose("stock").getPort());
                balancers.add(factory.getInstance("stock"));
              };
          call.run();
          context.getBean(Background.class).task = call;
        });

    assertThat(ports).containsExactly(8081, 8081);
    assertThat(balancers).hasSize(1);
  }
}
