package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The starter beside a registry that the application has already. */
@Tag("sockets")
class OtherRegistriesTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withPropertyValues("spring.cloud.bus.enabled=false")
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.preset=local",
              "memberlist.leave.propagation-delay=0",
              "spring.cloud.discovery.reactive.enabled=false");

  /** Finds three instances of every service, in the zones a, b and b. */
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class OtherDiscovery {
    @Bean
    DiscoveryClient otherDiscoveryClient() {
      return new DiscoveryClient() {
        @Override
        public String description() {
          return "other";
        }

        @Override
        public List<ServiceInstance> getInstances(String service) {
          return List.of(
              instance(service, 1, "a"), instance(service, 2, "b"), instance(service, 3, "b"));
        }

        @Override
        public List<String> getServices() {
          return List.of();
        }
      };
    }

    private static ServiceInstance instance(String service, int port, String zone) {
      return new DefaultServiceInstance(
          service + port, service, "192.0.2.1", port, false, Map.of("zone", zone));
    }
  }

  /** The ports that twelve calls go to. */
  private static TreeSet<Integer> called(ApplicationContext context, String service) {
    var client = context.getBean(LoadBalancerClient.class);
    var ports = new TreeSet<Integer>();
    IntStream.range(0, 12).forEach(call -> ports.add(client.choose(service).getPort()));
    return ports;
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theLoadBalancersConfigurationsWorkAsWithoutTheStarter(CapturedOutput log) {
    runner
        .withUserConfiguration(OtherDiscovery.class)
        .withPropertyValues(
            "spring.cloud.loadbalancer.configurations=same-instance-preference",
            "spring.cloud.loadbalancer.zone=b",
            "spring.cloud.loadbalancer.cache.enabled=false",
            "spring.cloud.loadbalancer.clients.plain.configurations=Default",
            "spring.cloud.loadbalancer.clients.near.configurations=Zone-Preference")
        .run(context -> {
          assertThat(called(context, "stock")).hasSize(1);
          assertThat(called(context, "plain")).containsExactly(1, 2, 3);
          assertThat(called(context, "near")).containsExactly(2, 3);
        });
    assertThat(log.getAll()).doesNotContain("LoadBalancerCacheManager not available");
  }

  static class OwnSupplier {
    @Bean
    ServiceInstanceListSupplier ownSupplier() {
      return ServiceInstanceListSuppliers.from("stock", OtherDiscovery.instance("stock", 4, "a"));
    }
  }

  /** Spring Cloud orders default configurations by the hashes of their names. */
  @ParameterizedTest
  @ValueSource(strings = {"default.a", "default.f", "default.k"})
  void aSupplierInADefaultConfigurationIsUsedWhateverItsName(String name) {
    Class<?>[] configuration = {OwnSupplier.class};
    runner
        .withUserConfiguration(OtherDiscovery.class)
        .withBean(
            LoadBalancerClientSpecification.class,
            () -> new LoadBalancerClientSpecification(name, configuration))
        .run(context -> assertThat(called(context, "stock")).containsExactly(4));
  }

  /** Its beans come after the starter's, as those of Eureka and Consul do. */
  @AutoConfiguration(
      after = MemberlistInstancesAutoConfiguration.class,
      before = ServiceRegistryAutoConfiguration.class)
  static class OtherRegistry {
    @Bean
    Registration otherRegistration() {
      return new OtherRegistration();
    }

    @Bean
    ServiceRegistry<OtherRegistration> otherServiceRegistry() {
      return new NoServiceRegistry();
    }
  }

  static class OtherRegistration extends DefaultServiceInstance implements Registration {
    OtherRegistration() {
      super("one", "shop", "192.0.2.1", 80, false);
    }
  }

  static class NoServiceRegistry implements ServiceRegistry<OtherRegistration> {
    @Override
    public void register(OtherRegistration registration) {}

    @Override
    public void deregister(OtherRegistration registration) {}

    @Override
    public void close() {}

    @Override
    public void setStatus(OtherRegistration registration, String status) {}

    @Override
    public <T> T getStatus(OtherRegistration registration) {
      return null;
    }
  }

  @Test
  void whoNeedsASingleRegistrationGetsThatOfTheOtherRegistry() {
    var all =
        AutoConfigurations.of(
            MemberlistAutoConfiguration.class,
            MemberlistInstancesAutoConfiguration.class,
            OtherRegistry.class,
            ServiceRegistryAutoConfiguration.class);
    runner
        .withConfiguration(all)
        .run(context -> {
          assertThat(context).hasNotFailed().hasSingleBean(MemberlistRegistration.class);
          assertThat(context.getBean(Registration.class)).isInstanceOf(OtherRegistration.class);
          assertThat(context.getBean(ServiceRegistry.class)).isInstanceOf(NoServiceRegistry.class);
        });
  }
}
