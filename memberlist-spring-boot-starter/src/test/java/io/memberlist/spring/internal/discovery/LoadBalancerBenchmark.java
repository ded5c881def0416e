package io.memberlist.spring.internal.discovery;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.RestClient;

/**
 * CPU time and allocation of a load-balanced call, without the network. With {@code -Ddocs=write}
 * the results replace their table in {@code docs/dev/measuring.md}.
 */
class LoadBalancerBenchmark {

  private static final int WARM_UPS = 8;
  private static final int ROUNDS = 9;

  static class FixedList {
    @Bean
    ServiceInstanceListSupplier fixedList() {
      return ServiceInstanceListSuppliers.from(
          "fixed", new DefaultServiceInstance("a", "fixed", "127.0.0.1", 81, false));
    }
  }

  @LoadBalancerClient(name = "fixed", configuration = FixedList.class)
  static class Clients {
    @Bean
    @LoadBalanced
    RestClient.Builder balanced() {
      return withoutNetwork();
    }
  }

  private static RestClient.Builder withoutNetwork() {
    return RestClient.builder()
        .requestFactory((uri, method) -> {
          var request = new MockClientHttpRequest(method, uri);
          request.setResponse(new MockClientHttpResponse());
          return request;
        });
  }

  @Test
  void compare() throws IOException {
    try (var application =
        TestApplication.start(List.of(Clients.class), "spring.application.name=stock")) {
      var instances = application.context().getBean(Instances.class);
      await().until(() -> !instances.of("stock").isEmpty());
      var balanced = application.context().getBean(RestClient.Builder.class).build();
      var plain = new Row("a plain `RestClient` call", call(withoutNetwork().build(), "stock"));
      var fixed = new Row("the call balanced over a fixed list", call(balanced, "fixed"));
      var ours = new Row("the call balanced over the members", call(balanced, "stock"));
      var few = new Row("only choosing among 3 members", choice(3));
      var many = new Row("only choosing among 1,000 members", choice(1000));
      var rows = List.of(plain, fixed, ours, few, many);

      for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
        rows.forEach(Row::measure);
      }

      report(rows);
      assertThat(many.median()).isLessThan(3 * few.median());
      assertThat(many.bytes).isLessThan(2 * few.bytes);
      assertThat(few.median()).isLessThan((ours.median() - plain.median()) / 2);
    }
  }

  private static final class Row {
    private final String title;
    private final BooleanSupplier call;
    private final List<Double> micros = new ArrayList<>();
    private long bytes;

    Row(String title, BooleanSupplier call) {
      this.title = title;
      this.call = call;
    }

    void measure() {
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      long allocated = threads.getCurrentThreadAllocatedBytes();
      long begin = threads.getCurrentThreadCpuTime();
      long calls = 0;
      while (threads.getCurrentThreadCpuTime() - begin < 1_000_000_000) {
        for (int i = 0; i < 100; i++) {
          calls += call.getAsBoolean() ? 1 : 0;
        }
      }
      micros.add((threads.getCurrentThreadCpuTime() - begin) / 1e3 / calls);
      bytes = (threads.getCurrentThreadAllocatedBytes() - allocated) / calls;
    }

    double ranked(int rank) {
      return micros.stream().skip(WARM_UPS).sorted().toList().get(rank);
    }

    double median() {
      return ranked(ROUNDS / 2);
    }

    String markdown() {
      return String.format(
          Locale.ROOT,
          "| %s | %.2g (%.2g–%.2g) | %,d |\n",
          title,
          median(),
          ranked(0),
          ranked(ROUNDS - 1),
          bytes);
    }
  }

  private static void report(List<Row> rows) throws IOException {
    var table =
        rows.stream()
            .map(Row::markdown)
            .collect(joining("", "\n| | CPU, µs | allocated bytes |\n|---|---|---|\n", "\n"));
    System.out.print(table);
    if ("write".equals(System.getProperty("docs"))) {
      var page = Path.of("../docs/dev/measuring.md");
      var marked = "(?s)(?<=<!-- balancer -->\n).*(?=<!-- /balancer -->)";
      Files.writeString(page, Files.readString(page).replaceFirst(marked, table));
    }
  }

  private static BooleanSupplier call(RestClient client, String service) {
    var uri = "http://" + service + "/";
    return () ->
        client.get().uri(uri).retrieve().toBodilessEntity().getStatusCode().is2xxSuccessful();
  }

  private static BooleanSupplier choice(int count) {
    var members = Offers.nodes(count);
    var suppliers = new SimpleObjectProvider<>(Offers.supplier(() -> members));
    var balancer = new RoundRobinLoadBalancer(suppliers, "stock");
    return () -> balancer.choose().block().hasServer();
  }
}
