package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.spring.test.TestApplication;
import java.net.InetAddress;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/** Real calls between applications in one JVM. */
@Tag("boot")
@Tag("sockets")
class LoadBalancerTest {

  /** Of most tests, which add instances of their own. */
  private static TestApplication caller;

  private static TestApplication one;

  private final List<TestApplication> started = new ArrayList<>();

  @BeforeAll
  static void startCallerAndOne() {
    caller = application("caller", "shop");
    one = application("one", "stock", joining(caller));
  }

  @AfterAll
  static void endCallerAndOne() {
    Stream.of(one, caller).filter(Objects::nonNull).forEach(TestApplication::close);
  }

  @AfterEach
  void end() {
    started.forEach(TestApplication::close);
  }

  private static String joining(TestApplication other) {
    return "memberlist.join.seeds=" + other.seed();
  }

  private TestApplication start(String name, String service, String... properties) {
    var application = application(name, service, properties);
    started.add(application);
    return application;
  }

  private static TestApplication application(String name, String service, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.add("memberlist.name=" + name);
    all.add("spring.application.name=" + service);
    all.add("memberlist.probe-interval=200ms");
    all.add("memberlist.probe-timeout=100ms");
    all.add("memberlist.suspicion-mult=10"); // a busy machine must not take the living for dead
    return TestApplication.start(List.of(Service.class), all.toArray(String[]::new));
  }

  private static RestClient client(TestApplication application) {
    return application.context().getBean(RestClient.Builder.class).build();
  }

  private static String call(RestClient client) {
    return client.get().uri("http://stock/whoami").retrieve().body(String.class);
  }

  private static Set<String> callers(RestClient client, int calls) {
    var names = new TreeSet<String>();
    for (int i = 0; i < calls; i++) {
      names.add(call(client));
    }
    return names;
  }

  @Test
  void callsAreSharedAndANewInstanceTakesPart() {
    var client = client(caller);
    await().ignoreExceptions().until(() -> callers(client, 4).equals(Set.of("one")));

    start("new", "stock", joining(caller));

    await().until(() -> callers(client, 4).equals(Set.of("one", "new")));
  }

  @Tag("long")
  @Test
  void afterDetectionNoCallGoesToAnInstanceThatWasKilled() {
    var victim = start("victim", "stock", joining(caller));
    var client = client(caller);
    await().ignoreExceptions().until(() -> callers(client, 4).equals(Set.of("one", "victim")));

    kill(victim);

    int failedBefore = 0;
    while (isInstance("victim")) {
      failedBefore += fails(client) ? 1 : 0;
    }
    LoggerFactory.getLogger(LoadBalancerTest.class)
        .info("{} calls failed before the failure was detected", failedBefore);
    for (int i = 0; i < 50; i++) {
      assertThat(call(client)).isEqualTo("one");
    }
  }

  /** No goodbye of any kind: connections are refused, packets are lost. */
  private static void kill(TestApplication application) {
    ((ServletWebServerApplicationContext) application.context()).getWebServer().stop();
    application.memberlist().shutdown();
  }

  private static boolean isInstance(String name) {
    return caller.context().getBean(Instances.class).of("stock").stream()
        .anyMatch(instance -> instance.getInstanceId().equals(name));
  }

  private static boolean fails(RestClient client) {
    try {
      call(client);
      return false;
    } catch (RuntimeException e) {
      return true;
    }
  }

  @Tag("long")
  @Test
  void anInstanceThatLeavesIsNotCalledAgain() {
    var leaver = start("leaver", "stock", joining(caller));
    var client = client(caller);
    await().ignoreExceptions().until(() -> callers(client, 4).equals(Set.of("one", "leaver")));

    started.remove(leaver);
    leaver.close();
    await().until(() -> !isInstance("leaver"));

    assertThat(callers(client, 20)).containsExactly("one");
  }

  @Test
  void reactiveCallersAreServedAsWell() {
    var filter = caller.context().getBean(ReactorLoadBalancerExchangeFilterFunction.class);
    var client =
        WebClient.builder().clientConnector(new JdkClientHttpConnector()).filter(filter).build();

    await()
        .ignoreExceptions()
        .until(() ->
            "one"
                .equals(
                    client
                        .get()
                        .uri("http://stock/whoami")
                        .retrieve()
                        .bodyToMono(String.class)
                        .block()));
  }

  @Tag("long")
  @Test
  void otherDiscoveryClientsAreAskedForWhatNoMemberOffers() {
    var other = start("other", "unrelated", "memberlist.label=elsewhere");
    var asksOthers =
        start(
            "asks-others",
            "shop",
            "spring.cloud.discovery.client.simple.instances.stock[0].uri=http://127.0.0.1:"
                + other.port());
    var client = client(asksOthers);
    assertThat(call(client)).isEqualTo("other");

    asksOthers.memberlist().join(List.of(one.seed()));

    await().until(() -> call(client).equals("one"));
    assertThat(callers(client, 4)).containsExactly("one");
  }

  @Tag("long")
  @Test
  void theNearestInstancesAreChosenIfThatIsWished() {
    var near = start("near", "stock", "memberlist.discovery.nearest-first=true");
    assertThat(call(client(near))).isEqualTo("near");
  }

  @Tag("long")
  @Test
  void instancesOfTheOwnZoneAreChosenIfThatIsWished() {
    var ofZoneA =
        start(
            "of-zone-a",
            "shop",
            "memberlist.discovery.zone=a",
            "spring.cloud.loadbalancer.configurations=zone-preference");
    start("far", "stock", joining(ofZoneA), "memberlist.discovery.zone=b");
    var client = client(ofZoneA);
    await().ignoreExceptions().until(() -> call(client).equals("far"));

    start("near", "stock", joining(ofZoneA), "memberlist.discovery.zone=a");

    await().until(() -> call(client).equals("near"));
    assertThat(callers(client, 4)).containsExactly("near");
  }

  @Test
  void neverPrimaryAmongSeveralDiscoveryClients() {
    var factory = caller.context().getBeanFactory();

    for (var name : List.of("memberlistDiscoveryClient", "reactiveMemberlistDiscoveryClient")) {
      assertThat(factory.getBeanDefinition(name).isPrimary()).as(name).isFalse();
    }
    assertThat(caller.context().getBean(DiscoveryClient.class))
        .isInstanceOf(CompositeDiscoveryClient.class);
  }

  /** Supplies metadata of its own. */
  static class OwnMetadata implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return new byte[] {1, 2, 3};
    }
  }

  @Tag("long")
  @Test
  void aDelegateBeanThatSuppliesMetadataIsNotAnnouncedButFindsOthers() {
    var unannounced =
        TestApplication.start(
            List.of(Service.class, OwnMetadata.class),
            "memberlist.name=unannounced",
            "spring.application.name=office",
            joining(one));
    started.add(unannounced);
    var client = client(unannounced);

    await().ignoreExceptions().until(() -> call(client).equals("one"));

    assertThat(unannounced.memberlist().localNode().meta()).containsExactly(1, 2, 3);
    assertThat(unannounced.context().getBean(Instances.class).of("office")).isEmpty();
  }

  @Test
  void addressesOfIpVersion6WorkInUris() throws Exception {
    var node =
        new Node(
            "six",
            InetAddress.getByName("2001:db8::7").getAddress(),
            7946,
            Tags.encode(Map.of("boot.app", "stock", "boot.port", "81")),
            NodeState.ALIVE,
            1,
            Instant.EPOCH,
            Node.Versions.NONE,
            null);
    var instance = MemberlistServiceInstance.of(node, node.tags()).orElseThrow();

    assertThat(instance.getUri()).hasToString("http://[2001:db8::7]:81");
    assertThat(LoadBalancerUriTools.reconstructURI(instance, URI.create("http://stock/whoami")))
        .hasToString("http://[2001:db8::7]:81/whoami");
  }

  @Configuration(proxyBeanMethods = false)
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

    /** Short-lived connections: one that broke is not used again. */
    @Bean
    @LoadBalanced
    static RestClient.Builder restClientBuilder() {
      var requests = new SimpleClientHttpRequestFactory();
      requests.setConnectTimeout(2000);
      requests.setReadTimeout(10_000);
      return RestClient.builder().requestFactory(requests);
    }
  }
}
