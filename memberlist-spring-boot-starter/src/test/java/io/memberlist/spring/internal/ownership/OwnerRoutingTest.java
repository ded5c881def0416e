package io.memberlist.spring.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.internal.discovery.Instances;
import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A gateway that owns nothing calls three instances, of which two use ownership. */
@Tag("long")
@Tag("sockets")
class OwnerRoutingTest {

  private static final List<String> TENANTS =
      IntStream.range(0, 20).mapToObj(i -> "tenant-" + i).toList();
  private static final List<TestApplication> started = new ArrayList<>();

  private static TestApplication gateway;
  private static TestApplication one;
  private static TestApplication two;

  @BeforeAll
  static void start() {
    gateway = application("gateway", "gateway", "memberlist.ownership.routing-header=X-Tenant");
    var seeds = "memberlist.join.seeds=" + gateway.seed();
    one = application("one", "stock", seeds);
    two = application("two", "stock", seeds);
    application("three", "stock", seeds);
    await().until(() -> gateway.context().getBean(Instances.class).of("stock").size() == 3);
    assertThat(TENANTS.stream().map(OwnerRoutingTest::call).distinct())
        .as("the instances that are called while none uses ownership")
        .hasSize(3);
    assertThat(TENANTS).allMatch(tenant -> call(tenant).equals(call(tenant)));
    ownership(one).shards("outbox", 4);
    ownership(two).shards("outbox", 4);
    await().until(() -> TENANTS.stream().allMatch(OwnerRoutingTest::isCalledAtItsOwner));
  }

  @AfterAll
  static void stop() {
    started.forEach(TestApplication::close);
  }

  private static TestApplication application(String name, String service, String property) {
    var application =
        TestApplication.start(
            List.of(Service.class),
            property,
            "memberlist.name=" + name,
            "spring.application.name=" + service,
            "memberlist.suspicion-mult=30");
    started.add(application);
    return application;
  }

  private static Ownership ownership(TestApplication application) {
    return application.context().getBean(Ownership.class);
  }

  private static RestClient.RequestHeadersSpec<?> request() {
    var client = gateway.context().getBean(RestClient.Builder.class).build();
    return client.get().uri("http://stock/whoami");
  }

  private static String call(String tenant) {
    return request().header("X-Tenant", tenant).retrieve().body(String.class);
  }

  private static boolean isCalledAtItsOwner(String tenant) {
    var name = call(tenant);
    return !name.equals("three") && ownership(name.equals("one") ? one : two).isMine(tenant);
  }

  @Test
  void callsWithTheHeaderGoToTheOwnerAndTheCallerTakesNoShare() {
    assertThat(TENANTS)
        .allMatch(t -> call(t).equals(ownership(one).ownerOf(t).orElseThrow().name()));
    assertThat(NodeOwnership.ifTakingPart(gateway.context().getBeanFactory())).isEmpty();
    assertThat(gateway.get("/actuator/memberlist").json().has("ownership")).isFalse();
  }

  @Test
  void callsWithoutTheHeaderAreShared() {
    assertThat(IntStream.range(0, 6).mapToObj(i -> request().retrieve().body(String.class)))
        .contains("one", "two", "three");
  }

  @Test
  void aRetryGoesToTheInstanceThatWouldTakeOver() {
    var balancer = gateway.context().getBean(LoadBalancerClient.class);
    var headers = new HttpHeaders();
    headers.add("X-Tenant", "tenant-1");
    var data = new RequestData(HttpMethod.GET, null, headers, null, null);

    var first =
        balancer.choose("stock", new DefaultRequest<>(new RetryableRequestContext(null, data)));
    var second =
        balancer.choose("stock", new DefaultRequest<>(new RetryableRequestContext(first, data)));

    assertThat(List.of(first.getInstanceId(), second.getInstanceId()))
        .containsExactlyInAnyOrder("one", "two");
  }

  @Test
  void theEndpointAndTheMetersShowTheDivision() {
    var meters = one.context().getBean(MeterRegistry.class);
    await()
        .untilAsserted(() -> {
          var json = one.get("/actuator/memberlist").json();
          assertThat(json.at("/coordinator").isString()).isTrue();
          assertThat(json.at("/ownership/status").asString()).isEqualTo("OWNING");
          assertThat(json.at("/ownership/instances")).hasToString("[\"one\",\"two\"]");
          assertThat(json.at("/ownership/shards/outbox/mine"))
              .hasSize(2)
              .isEqualTo(json.at("/ownership/shards/outbox/owners/one"));
          assertThat(meters.get("memberlist.ownership.instances").gauge().value()).isEqualTo(2);
          assertThat(meters.get("memberlist.ownership.owning").gauge().value()).isEqualTo(1);
        });
  }

  @RestController
  static class Service {

    private final Memberlist memberlist;

    Service(Memberlist memberlist) {
      this.memberlist = memberlist;
    }

    @GetMapping("/whoami")
    String whoami() {
      return memberlist.config().name();
    }

    @Bean
    @LoadBalanced
    static RestClient.Builder restClientBuilder() {
      return RestClient.builder();
    }
  }
}
