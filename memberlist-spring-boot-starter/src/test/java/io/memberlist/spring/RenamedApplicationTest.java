package io.memberlist.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Node;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.TestApplication;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/**
 * Two instances start with one default name, so the second is renamed when it joins, after all its
 * beans exist. A feature that has kept the old name takes the first instance for its own.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("sockets")
class RenamedApplicationTest {

  private static final String NAME = "laptop";
  private static final String ENDPOINT = "/actuator/memberlist";

  @TempDir private static Path folder;

  private static TestApplication first;
  private static TestApplication renamed;

  @ClusterEvent("renamed-note")
  record Note(int from) {}

  @ClusterRequest("renamed-port")
  record Port() implements Question<Integer> {}

  @EnableCaching
  @EnableWebSocketMessageBroker
  static class Wiring implements WebSocketMessageBrokerConfigurer {

    @Bean
    static MemberlistConfigCustomizer sameHostName() {
      return config -> config.nameUnlessTaken(NAME);
    }

    @Bean
    static CacheManager cacheManager() {
      return new CaffeineCacheManager("prices");
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/stomp");
    }
  }

  static class Shop {
    final Queue<Note> notes = new ConcurrentLinkedQueue<>();
    final Queue<NodeEvent> changes = new ConcurrentLinkedQueue<>();
    final Ownership ownership;
    final MemberlistCoordinator coordinator;
    private final Environment environment;

    Shop(Ownership ownership, MemberlistCoordinator coordinator, Environment environment) {
      this.ownership = ownership;
      this.coordinator = coordinator;
      this.environment = environment;
    }

    @EventListener
    void noted(Note note) {
      notes.add(note);
    }

    @EventListener
    void changed(NodeEvent event) {
      changes.add(event);
    }

    @ClusterRequestHandler
    int port(Port question) {
      return environment.getRequiredProperty("local.server.port", Integer.class);
    }
  }

  @BeforeAll
  static void startBoth() {
    first = start("first", "");
    renamed = start("renamed", first.seed());
    inBothDirections((from, to) -> await().until(() -> from.memberlist().numMembers() == 2));
    assertThat(name(first)).isEqualTo(NAME);
    assertThat(name(renamed)).startsWith(NAME + "-");
  }

  private static TestApplication start(String id, String seed) {
    return TestApplication.start(
        List.of(Wiring.class, Shop.class),
        "spring.application.name=shop",
        "spring.cloud.bus.enabled=true",
        "management.endpoint.env.post.valid-keys-regex=sender",
        "spring.cloud.bus.id=shop:" + id,
        "management.endpoint.health.show-details=always",
        "memberlist.join.seeds=" + seed,
        "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
        "memberlist.rejoin.peers-file=" + folder.resolve(id),
        "memberlist.cache-eviction.enabled=true",
        "memberlist.websocket.enabled=true",
        "memberlist.ui.enabled=true");
  }

  @AfterAll
  static void stopBoth() {
    try (var unused = first) {
      renamed.close();
    }
  }

  private static void inBothDirections(BiConsumer<TestApplication, TestApplication> check) {
    check.accept(first, renamed);
    check.accept(renamed, first);
  }

  private static String name(TestApplication instance) {
    return instance.memberlist().localNode().name();
  }

  private static <T> T bean(TestApplication instance, Class<T> type) {
    return instance.context().getBean(type);
  }

  private static Cache prices(TestApplication instance) {
    return Objects.requireNonNull(bean(instance, CacheManager.class).getCache("prices"));
  }

  @Test
  void evictions() {
    inBothDirections((from, to) -> {
      prices(to).put("tea", 10);
      prices(from).evict("tea");
      await().until(() -> prices(to).get("tea") == null);
    });
  }

  @Test
  void events() {
    inBothDirections((from, to) -> {
      var note = new Note(from.port());
      bean(from, ClusterEventPublisher.class).publish(note);
      await().until(() -> bean(to, Shop.class).notes.contains(note));
      assertThat(bean(from, Shop.class).notes).containsOnlyOnce(note);
    });
  }

  @Test
  void requests() {
    inBothDirections((from, to) ->
        assertThat(bean(from, ClusterRequests.class).askAll(new Port()).join().values())
            .hasSize(2)
            .containsEntry(name(from), from.port())
            .containsEntry(name(to), to.port()));
  }

  @Test
  void ownership() {
    var keys = IntStream.range(0, 64).mapToObj(number -> "tenant-" + number).toList();
    inBothDirections((from, to) ->
        await()
            .untilAsserted(() -> {
              var here = bean(from, Shop.class).ownership;
              var there = bean(to, Shop.class).ownership;
              assertThat(keys)
                  .allMatch(key -> here.isMine(key) != there.isMine(key))
                  .filteredOn(here::isMine)
                  .isNotEmpty()
                  .allMatch(
                      key -> there.ownerOf(key).map(Node::name).orElse("").equals(name(from)));
            }));
  }

  @Test
  void webSocketMessages() {
    inBothDirections((from, to) -> {
      var heard = new AtomicBoolean();
      var handler =
          new StompSessionHandlerAdapter() {
            @Override
            public Type getPayloadType(StompHeaders headers) {
              return byte[].class;
            }

            @Override
            public void handleFrame(StompHeaders headers, @Nullable Object payload) {
              heard.set(true);
            }
          };
      var topic = "/topic/" + from.port();
      var session =
          new WebSocketStompClient(new StandardWebSocketClient())
              .connectAsync("ws://127.0.0.1:" + to.port() + "/stomp", handler)
              .join();
      session.subscribe(topic, handler);
      var template = bean(from, SimpMessagingTemplate.class);
      await() // The simple broker does not confirm a subscription.
          .until(() -> {
            template.convertAndSend(topic, "news".getBytes(UTF_8));
            return heard.get();
          });
      session.disconnect();
    });
  }

  @Test
  void theBus() {
    inBothDirections((from, to) -> {
      var sender = name(from);
      from.post("/actuator/busenv", "{\"name\":\"sender\",\"value\":\"" + sender + "\"}");
      await().until(() -> sender.equals(to.context().getEnvironment().getProperty("sender")));
    });
  }

  @Test
  void callsByName() {
    inBothDirections((from, to) -> {
      await()
          .untilAsserted(() ->
              assertThat(bean(from, DiscoveryClient.class).getInstances("shop"))
                  .map(ServiceInstance::getInstanceId)
                  .containsExactlyInAnyOrder(name(from), name(to)));
      await()
          .until(() -> bean(from, LoadBalancerClient.class).choose("shop").getPort() == to.port());
    });
  }

  @Test
  void theViewOfAllInstances() {
    inBothDirections((from, to) ->
        await()
            .untilAsserted(() -> {
              var view = from.get(ENDPOINT + "/instances").json();
              assertThat(view.get("local").asString()).isEqualTo(name(from));
              assertThat(view.get("problems")).isEmpty();
              assertThat(view.get("instances").valueStream())
                  .map(row -> row.get("name").asString() + " " + row.get("answer").asString())
                  .containsExactlyInAnyOrder(name(from) + " ANSWERED", name(to) + " ANSWERED");
            }));
  }

  @Test
  void theEndpointAndHealth() {
    inBothDirections((from, to) -> {
      assertThat(from.get(ENDPOINT).json().get("members").valueStream())
          .filteredOn(member -> member.get("local").asBoolean())
          .map(member -> member.get("name").asString())
          .containsExactly(name(from));
      assertThat(from.get("/actuator/health/memberlist").json().at("/details/name").asString())
          .isEqualTo(name(from));
    });
  }

  @Test
  void theTimelineOfTheLivePage() {
    inBothDirections((from, to) ->
        assertThat(from.get("/memberlist/state").json().get("log").valueStream())
            .filteredOn(entry -> entry.get("k").asString().equals("joined"))
            .map(entry -> entry.get("n").asString())
            .contains(name(from), name(to)));
  }

  /** The instance leaves under its old name, which must not read as if the other had left. */
  @Test
  void membershipEvents() {
    inBothDirections((from, to) -> {
      var changes = bean(from, Shop.class).changes;
      await().until(() -> changes.stream().anyMatch(event -> isAbout(event, to)));
      assertThat(changes).allMatch(event -> event.isLocal() == isAbout(event, from));
    });
  }

  private static boolean isAbout(NodeEvent event, TestApplication instance) {
    return event.getNode().addressText().equals(instance.seed());
  }

  @Test
  void thePeersFile() {
    await()
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(Files.readAllLines(folder.resolve("first")))
              .containsExactly(name(renamed) + "/" + renamed.seed());
          assertThat(Files.readAllLines(folder.resolve("renamed")))
              .containsExactly(NAME + "/" + first.seed());
        });
  }

  /** This comes last, because it stops the first instance. */
  @Test
  @Order(Integer.MAX_VALUE)
  void jobs() {
    var ran = new ConcurrentLinkedQueue<String>();
    inBothDirections((from, to) ->
        await().until(() -> bean(from, Shop.class).coordinator.current().orElse("").equals(NAME)));
    var due = Instant.now();
    inBothDirections((from, to) ->
        bean(from, Shop.class).coordinator.runOnce("report", due, () -> ran.add(name(from))));
    await().until(() -> !ran.isEmpty());

    first.close();
    var coordinator = bean(renamed, Shop.class).coordinator;
    await().until(coordinator::isCoordinator);
    coordinator.runOnce("report", Instant.now(), () -> ran.add("renamed, alone"));

    await().untilAsserted(() -> assertThat(ran).containsExactly(NAME, "renamed, alone"));
    assertThat(coordinator.current()).contains(name(renamed));
  }
}
