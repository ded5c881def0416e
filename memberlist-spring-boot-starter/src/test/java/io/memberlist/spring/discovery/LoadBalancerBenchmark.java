package io.memberlist.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

/** CPU time that Spring Cloud's load balancer needs to choose a member. */
class LoadBalancerBenchmark {

  @Test
  void choosingTakesAsLongAmongAThousandMembersAsAmongThree() {
    long few = nanos(3);
    long many = nanos(1000);

    System.out.println("Choosing among 3: " + few + " ns, among 1,000: " + many + " ns");
    assertThat(many).isLessThan(3 * few);
  }

  static class Clients {
    @Bean
    @LoadBalanced
    RestClient.Builder balanced() {
      return withoutNetwork();
    }
  }

  private static RestClient.Builder withoutNetwork() {
    return RestClient.builder()
        .requestFactory(
            (uri, method) -> {
              var request = new MockClientHttpRequest(method, uri);
              request.setResponse(new MockClientHttpResponse());
              return request;
            });
  }

  @Test
  void choosingIsASmallPartOfWhatLoadBalancingAddsToACall() {
    try (var application =
        TestApplication.start(List.of(Clients.class), "spring.application.name=stock")) {
      var instances = application.context().getBean(Instances.class);
      await().until(() -> !instances.of("stock").isEmpty());

      long plain = nanos(withoutNetwork().build());
      long balanced = nanos(application.context().getBean(RestClient.Builder.class).build());

      System.out.println("A plain call: " + plain + " ns, a balanced one: " + balanced + " ns");
      assertThat(nanos(3)).isLessThan((balanced - plain) / 2);
    }
  }

  private static long nanos(RestClient client) {
    return best(
        () ->
            client
                .get()
                .uri("http://stock/")
                .retrieve()
                .toBodilessEntity()
                .getStatusCode()
                .is2xxSuccessful());
  }

  private static long nanos(int count) {
    var members = Offers.nodes(count);
    var suppliers = new SimpleObjectProvider<>(Offers.supplier(() -> members));
    var balancer = new RoundRobinLoadBalancer(suppliers, "stock");
    return best(() -> balancer.choose().block().hasServer());
  }

  /** The best mean of eight seconds, of which the first ones warm up. */
  private static long best(BooleanSupplier call) {
    return LongStream.generate(() -> mean(call)).limit(8).min().orElseThrow();
  }

  private static long mean(BooleanSupplier call) {
    var threads = ManagementFactory.getThreadMXBean();
    long begin = threads.getCurrentThreadCpuTime();
    long calls = 0;
    while (threads.getCurrentThreadCpuTime() - begin < 1_000_000_000) {
      for (int i = 0; i < 100; i++) {
        calls += call.getAsBoolean() ? 1 : 0;
      }
    }
    return (threads.getCurrentThreadCpuTime() - begin) / calls;
  }
}
