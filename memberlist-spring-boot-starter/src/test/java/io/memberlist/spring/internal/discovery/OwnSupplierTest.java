package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;

/** The supplier of an application's default configuration is used as without the starter. */
@Tag("boot")
@Tag("sockets")
class OwnSupplierTest {

  static class Plain {
    @Bean
    ServiceInstanceListSupplier canary() {
      return canaries();
    }
  }

  static class IfMissing {
    @Bean
    @ConditionalOnMissingBean
    ServiceInstanceListSupplier canary() {
      return canaries();
    }
  }

  static class AsFallback {
    @Bean
    @Fallback
    ServiceInstanceListSupplier canary() {
      return canaries();
    }
  }

  private static ServiceInstanceListSupplier canaries() {
    return ServiceInstanceListSuppliers.from(
        "stock", new DefaultServiceInstance("canary", "stock", "127.0.0.1", 1, false));
  }

  /** Spring Cloud's order follows the hash of the annotated class's name, so this tries several. */
  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void whateverTheApplicationsClassIsCalled(boolean starter) {
    try (var application =
        TestApplication.start(
            "spring.main.web-application-type=none", "memberlist.enabled=" + starter)) {
      var factory = application.context().getBean(LoadBalancerClientFactory.class);
      var client = application.context().getBean(LoadBalancerClient.class);
      for (var configuration : List.<Class<?>>of(Plain.class, IfMissing.class, AsFallback.class)) {
        for (char letter = 'A'; letter <= 'P'; letter++) {
          var name = "default.example.Shop" + letter;
          factory.setConfigurations(
              List.of(new LoadBalancerClientSpecification(name, new Class<?>[] {configuration})));

          assertThat(client.choose("stock"))
              .as("%s as %s", configuration.getSimpleName(), name)
              .extracting(instance -> instance.getInstanceId())
              .isEqualTo("canary");

          factory.getConfigurations().remove(name);
          factory.destroy();
        }
      }
    }
  }
}
