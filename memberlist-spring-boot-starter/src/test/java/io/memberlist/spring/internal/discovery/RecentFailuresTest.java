package io.memberlist.spring.internal.discovery;

import static io.memberlist.spring.internal.discovery.Table.ids;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.servlet.function.ServerResponse;

/** An instance whose calls have just failed is tried last. */
class RecentFailuresTest {

  private final Table table = new Table(false);
  private final ServiceInstanceListSupplier balancer = table.balancer();

  @BeforeEach
  void threeInstances() {
    table.join("a", 1, "zone", "east");
    table.join("b", 2);
    table.join("c", 3);
  }

  private Response<ServiceInstance> chosen(String name) {
    return new DefaultResponse(
        table.instances.of("stock").stream()
            .filter(instance -> instance.getInstanceId().equals(name))
            .findAny()
            .orElseThrow());
  }

  private void fail(String name) {
    table.failures.onComplete(
        new CompletionContext<>(
            Status.FAILED, new IOException(), new DefaultRequest<>(), chosen(name)));
  }

  private void answer(String name, int status) {
    Object data = new ResponseData(HttpStatusCode.valueOf(status), null, null, null);
    table.failures.onComplete(
        new CompletionContext<>(Status.SUCCESS, new DefaultRequest<>(), chosen(name), data));
  }

  @Test
  void afterFiveSecondsItGetsOneCallAndThenItsShare() {
    fail("a");
    answer("a", 200); // this call began before the failure
    table.pass(ofSeconds(4));
    assertThat(ids(balancer)).containsExactly("b", "c");

    table.pass(ofSeconds(1));
    assertThat(ids(balancer)).containsExactly("a", "b", "c");
    table.failures.onStartRequest(new DefaultRequest<>(), chosen("a"));
    assertThat(ids(balancer)).containsExactly("b", "c");

    answer("a", 200);
    assertThat(ids(balancer)).containsExactly("a", "b", "c");
  }

  @Test
  void onlyStatusesThatSpeakOfTheInstanceCount() {
    answer("a", 404);
    answer("b", 500);
    answer("c", 503);

    assertThat(ids(balancer)).containsExactly("a", "b");
  }

  @Test
  void theResponsesOfTheGatewayForSpringMvcCountToo() {
    Object response = ServerResponse.status(503).build();
    table.failures.onComplete(
        new CompletionContext<>(Status.SUCCESS, new DefaultRequest<>(), chosen("c"), response));

    assertThat(ids(balancer)).containsExactly("a", "b");
  }

  @Test
  void ifAllHaveFailedAllAreCalled() {
    fail("a");
    fail("b");
    assertThat(ids(balancer)).containsExactly("c");

    fail("c");
    assertThat(ids(balancer)).containsExactly("a", "b", "c");
  }

  @Test
  void aQuarterStaysInUse() {
    IntStream.range(4, 9).forEach(host -> table.join("n" + host, host));
    for (var name : new String[] {"a", "b", "c", "n4", "n5", "n6", "n7"}) {
      fail(name);
      table.pass(ofSeconds(1).dividedBy(10));
    }

    assertThat(ids(balancer)).containsExactly("a", "n8");
  }

  @Test
  void anotherZoneComesBeforeAFailedInstance() {
    table.zone = "east";
    assertThat(ids(balancer)).containsExactly("a");

    fail("a");
    assertThat(ids(balancer)).containsExactly("b", "c");
  }
}
