package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.cache.CacheEvictions;
import io.memberlist.spring.internal.websocket.WebSocketRelay;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** An application starts with the README's first example, and with each row of its table. */
@Tag("long")
class ReadmeTableTest {

  private static final String README = Pages.read("../README.md");

  /** By the first code in a row. Each is a bean that says whether the row has taken effect. */
  private static final Map<String, Class<? extends Callable<Boolean>>> APPLICATIONS =
      Map.of(
          "memberlist.cache-eviction.enabled=true", Caches.class,
          "@RunOnCoordinator", Jobs.class,
          "memberlist.websocket.enabled=true", WebSocket.class,
          "publisher.publish(event)", Events.class,
          "requests.askAll(question)", Requests.class,
          "ownership.isMine(tenant)", Tenants.class,
          "spring-cloud-bus", Bus.class,
          "http://orders/", Calls.class);

  @TempDir private Path folder;

  static Stream<String> rows() {
    return README
        .substring(README.indexOf("| What breaks"))
        .lines()
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(row -> row.split("`", 3)[1]);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void aRowWorksWithTheNameTheSeedAndTheKey(String row) throws IOException {
    assertThat(APPLICATIONS).containsKey(row);
    var application = APPLICATIONS.get(row);
    var property = row.contains("=") ? List.of("--" + row) : List.<String>of();

    try (var context = start(firstYaml(), application, property)) {
      var effect = context.getBean(application);
      await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(effect);
    }
  }

  @Test
  void theEventReachesASecondInstance() throws IOException {
    try (var one = start(firstYaml(), Events.class, List.of("--memberlist.name=one"));
        var two = start(firstYaml(), Events.class, List.of("--memberlist.name=two"))) {
      Recipe.join(one, two);

      one.getBean(Events.class).call();

      await().atMost(Duration.ofMinutes(1)).until(() -> two.getBean(Events.class).heard);
    }
  }

  @Test
  void theTenantBelongsToOneOfTwoInstances() throws IOException {
    try (var one = start(firstYaml(), Tenants.class, List.of("--memberlist.name=one"));
        var two = start(firstYaml(), Tenants.class, List.of("--memberlist.name=two"))) {
      Recipe.join(one, two);

      var first = one.getBean(Tenants.class);
      var second = two.getBean(Tenants.class);

      // Two instances that are alone also differ for a moment, but never name the same owner.
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> {
            assertThat(first.owner()).isPresent().isEqualTo(second.owner());
            assertThat(first.call()).isNotEqualTo(second.call());
          });
    }
  }

  @Test
  void cacheEvictionStartsInAnApplicationThatHasNoCacheYet() throws IOException {
    var eviction = List.of("--memberlist.cache-eviction.enabled=true");

    try (var context = start(firstYaml(), Object.class, eviction)) {
      assertThat(context.getBean(Memberlist.class).keyring().orElseThrow().size()).isEqualTo(1);
    }
  }

  private static String firstYaml() {
    return README.split("```yaml\n", 2)[1].split("```", 2)[0];
  }

  /** Only the addresses differ from the README, so that the test stays off others' ports. */
  private ConfigurableApplicationContext start(String yaml, Class<?> bean, List<String> properties)
      throws IOException {
    boolean web = bean == WebSocket.class || bean == Calls.class;
    var arguments = new ArrayList<>(properties);
    arguments.addAll(
        List.of(
            "--spring.config.location=file:"
                + Files.writeString(folder.resolve("orders.yml"), yaml),
            "--GOSSIP_KEY=MDEyMzQ1Njc4OWFiY2RlZg==",
            "--memberlist.test.enabled=false",
            "--memberlist.bind-addr=127.0.0.1",
            "--memberlist.bind-port=0",
            "--memberlist.join.seeds=",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.web-application-type=" + (web ? "servlet" : "none"),
            "--spring.cloud.bus.enabled=" + (bean == Bus.class)));
    return SpringApplication.run(
        new Class<?>[] {Application.Empty.class, bean}, arguments.toArray(String[]::new));
  }

  @EnableCaching
  static class Caches implements Callable<Boolean> {
    @Autowired private ApplicationContext context;

    @Bean
    Prices prices() {
      return new Prices();
    }

    @Override
    public Boolean call() {
      return context.getBean(Prices.class).of("tea") == 10
          && context.getBeanNamesForType(CacheEvictions.class).length == 1;
    }
  }

  static class Prices {
    @Cacheable("prices")
    public int of(String sku) {
      return 10;
    }
  }

  @EnableScheduling
  static class Jobs implements Callable<Boolean> {
    @Autowired private MemberlistCoordinator coordinator;
    private final AtomicBoolean ran = new AtomicBoolean();

    @Scheduled(cron = "* * * * * *")
    @RunOnCoordinator
    public void sendReports() {
      ran.set(true);
    }

    @Override
    public Boolean call() {
      // A single instance would also run the job without the annotation.
      return ran.get() && coordinator.jobs().stream().anyMatch(job -> job.lastRun() != null);
    }
  }

  @EnableWebSocketMessageBroker
  static class WebSocket implements WebSocketMessageBrokerConfigurer, Callable<Boolean> {
    @Autowired private ApplicationContext context;

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/stomp");
    }

    @Override
    public Boolean call() {
      return context.getBeanNamesForType(WebSocketRelay.class).length == 1;
    }
  }

  @ClusterEvent("readme-event")
  record Placed(String sku) {}

  static class Events implements Callable<Boolean> {
    @Autowired private ClusterEventPublisher publisher;
    private volatile boolean heard;

    @EventListener
    void placed(Placed event) {
      heard = true;
    }

    @Override
    public Boolean call() {
      var event = new Placed("tea");
      publisher.publish(event);
      return heard;
    }
  }

  @ClusterRequest("readme-question")
  record Count() implements Question<Integer> {}

  static class Requests implements Callable<Boolean> {
    @Autowired private ClusterRequests requests;

    @ClusterRequestHandler
    int count(Count question) {
      return 7;
    }

    @Override
    public Boolean call() {
      var question = new Count();
      return requests.askAll(question).join().values().containsValue(7);
    }
  }

  static class Tenants implements Callable<Boolean> {
    @Autowired private Ownership ownership;

    @Override
    public Boolean call() {
      var tenant = "acme";
      return ownership.isMine(tenant);
    }

    Optional<String> owner() {
      return ownership.ownerOf("acme").map(Node::name);
    }
  }

  static class Bus implements Callable<Boolean> {
    @Autowired private BusBridge bridge;

    @Override
    public Boolean call() {
      return bridge.getClass().getName().startsWith("io.memberlist.");
    }
  }

  @RestController
  static class Calls implements Callable<Boolean> {
    @Autowired @LoadBalanced private RestClient.Builder client;

    @Bean
    @LoadBalanced
    static RestClient.Builder loadBalanced() {
      return RestClient.builder();
    }

    @GetMapping("/")
    String home() {
      return "orders";
    }

    @Override
    public Boolean call() {
      return "orders"
          .equals(client.build().get().uri("http://orders/").retrieve().body(String.class));
    }
  }
}
