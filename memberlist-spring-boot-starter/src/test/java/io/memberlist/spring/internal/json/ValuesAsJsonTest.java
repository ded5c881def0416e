package io.memberlist.spring.internal.json;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Node;
import io.memberlist.cluster.Owners;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.util.SerializationUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import tools.jackson.databind.JsonNode;

/** What a controller answers that returns one of our values, or sends it in a stream. */
@Tag("boot")
@Tag("sockets")
class ValuesAsJsonTest {

  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String OF_ALL = "timestamp sequence";
  private static final String OF_NODE = OF_ALL + " node local";

  private static final Map<String, String> FACTS =
      Map.ofEntries(
          entry("CacheClearedEvent", "timestamp cacheName cause"),
          entry("ClusterEventsMissedEvent", "timestamp sender cause"),
          entry("CoordinatorGrantedEvent", "timestamp"),
          entry("CoordinatorRevokedEvent", "timestamp"),
          entry("JoinAbandonedEvent", OF_ALL + " attempt"),
          entry("JoinFailedEvent", OF_ALL + " attempt failures nextDelay"),
          entry("JoinSucceededEvent", OF_ALL + " contacted attempt rejoin"),
          entry("MemberlistFailedEvent", OF_ALL + " cause"),
          entry("MemberlistStartedEvent", OF_ALL + " address"),
          entry("MemberlistStoppedEvent", OF_ALL),
          entry("MessageReceivedEvent", OF_ALL + " payload"),
          entry("NodeConflictEvent", OF_NODE + " other"),
          entry("NodeFailedEvent", OF_NODE + " reason"),
          entry("NodeJoinedEvent", OF_NODE + " previousNode"),
          entry("NodeLeftEvent", OF_NODE + " reason"),
          entry("NodeReapedEvent", OF_NODE),
          entry("NodeRecoveredEvent", OF_NODE + " accusers"),
          entry("NodeSuspectedEvent", OF_NODE + " accusers"),
          entry("NodeUpdatedEvent", OF_NODE + " previousNode previousTags tags"),
          entry("OwnershipChangedEvent", "timestamp instances gained lost"),
          entry("ReceivedClusterEvent", "event origin id instant local"));

  private static final List<TestApplication> APPLICATIONS = new ArrayList<>();
  private static TestApplication usual;
  private static TestApplication fields;
  private static TestApplication onlyFields;

  @ClusterEvent("moved")
  record Moved(Node to) {}

  @ClusterRequest("echo")
  record Echo(Node node) implements Question<Node> {}

  @RestController
  static class Values {
    final List<ApplicationEvent> heard = new CopyOnWriteArrayList<>();
    final List<Moved> moves = new CopyOnWriteArrayList<>();
    volatile Object next;

    @GetMapping(path = "/value", produces = "application/json")
    Object value() {
      return next;
    }

    @GetMapping("/stream")
    SseEmitter stream() throws IOException {
      var emitter = new SseEmitter();
      emitter.send(next);
      emitter.complete();
      return emitter;
    }

    @EventListener({HeartbeatEvent.class, InstanceRegisteredEvent.class})
    void ofSpringCloud(ApplicationEvent event) {
      heard.add(event);
    }

    @EventListener
    void moved(PayloadApplicationEvent<ReceivedClusterEvent<Moved>> event) {
      heard.add(event);
    }

    @EventListener
    void moved(Moved event) {
      moves.add(event);
    }

    @ClusterRequestHandler
    Node echo(Echo request) {
      return request.node();
    }
  }

  /** The mapper of its converter is not a bean. */
  @Configuration(proxyBeanMethods = false)
  @EnableWebMvc
  static class OwnMvc {}

  @BeforeAll
  static void start() {
    usual = start("a", List.of(Values.class));
    fields = start("b", List.of(Values.class), "spring.jackson.visibility.field=any");
    onlyFields =
        start(
            "c",
            List.of(Values.class),
            "spring.jackson.visibility.field=any",
            "spring.jackson.visibility.getter=none",
            "spring.jackson.visibility.is-getter=none");
    start("d", List.of(Values.class, OwnMvc.class));
    APPLICATIONS.forEach(each -> each.memberlist().join(List.of(usual.seed())));
    await().until(() -> usual.memberlist().numMembers() == APPLICATIONS.size());
  }

  private static TestApplication start(String name, List<Class<?>> beans, String... settings) {
    var properties = new ArrayList<>(List.of(settings));
    properties.add("memberlist.name=" + name);
    properties.add("memberlist.secret-key=" + KEY);
    properties.add("memberlist.tags[example.org/rack]=r7");
    properties.add("memberlist.ownership.takeover-delay=0");
    properties.add("spring.application.name=shop");
    properties.add("management.endpoints.web.exposure.include=health");
    var application = TestApplication.start(beans, properties.toArray(String[]::new));
    APPLICATIONS.add(application);
    return application;
  }

  @AfterAll
  static void stop() {
    APPLICATIONS.forEach(TestApplication::close);
  }

  private static Values values(TestApplication application) {
    return application.context().getBean(Values.class);
  }

  private static JsonNode json(TestApplication application, Object value) {
    values(application).next = value;
    var answer = application.get("/value");
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    assertThat(answer.text()).doesNotContain(KEY, "keyring", "\"source\"");
    assertThat(application.get("/stream").text())
        .isEqualToIgnoringWhitespace("data:" + answer.text());
    return answer.json();
  }

  static Stream<Class<?>> eventTypes() {
    return Events.TYPES.stream();
  }

  @Test
  void theTableKnowsEveryPublicTypeOfEvent() {
    assertThat(eventTypes().map(Class::getSimpleName)).hasSameElementsAs(FACTS.keySet());
  }

  @ParameterizedTest
  @MethodSource("eventTypes")
  void anEventHasItsFactsAndNothingElse(Class<?> type) {
    for (var application : APPLICATIONS) {
      var node = application.memberlist().localNode();
      var json = json(application, Events.sample(type, application.memberlist(), node));

      var facts = new ArrayList<>(List.of(FACTS.get(type.getSimpleName()).split(" ")));
      if (application == onlyFields) {
        facts.removeAll(List.of("previousTags", "tags")); // the nodes have them
      }
      assertThat(json.propertyNames()).as(node.name()).hasSameElementsAs(facts);
      for (var field : List.of("/node", "/other", "/previousNode", "/instances/0", "/event")) {
        if (!json.at(field).isMissingNode()) {
          assertThat(json.at(field + "/name").asString()).isEqualTo(node.name());
        }
      }
      assertThat(json.path("local").asBoolean(true)).isTrue();
      assertThat(json.path("cause").isObject()).isFalse();
    }
  }

  static Stream<Class<?>> applicationEvents() {
    return eventTypes().filter(ApplicationEvent.class::isAssignableFrom);
  }

  @ParameterizedTest
  @MethodSource("applicationEvents")
  void javasSerializationKeepsTheSameFacts(Class<?> type) {
    var node = usual.memberlist();
    var event = (ApplicationEvent) Events.sample(type, node, node.localNode());

    assertThat(json(usual, SerializationUtils.clone(event))).isEqualTo(json(usual, event));
  }

  @Test
  void theEventsOfOtherLibrariesThatWePublishDoNotLeadToTheKeyEither() {
    fields.context().getBean(ClusterEventPublisher.class).publish(new Moved(null));
    var heard = values(fields).heard;

    for (var type :
        List.of(
            HeartbeatEvent.class, InstanceRegisteredEvent.class, PayloadApplicationEvent.class)) {
      await().until(() -> heard.stream().anyMatch(type::isInstance));
      var event = heard.stream().filter(type::isInstance).findFirst().orElseThrow();
      assertThat(json(fields, event).propertyNames())
          .contains("timestamp")
          .isSubsetOf("timestamp", "value", "state", "payload");
    }
  }

  @Test
  void aControllerReturnsWhateverContainsANode() {
    for (var application : APPLICATIONS) {
      var memberlist = application.memberlist();
      var discovery = application.context().getBean(DiscoveryClient.class);
      var owners = application.context().getBean(Owners.class);
      await().until(() -> owners.ownerOf("k").isPresent());
      await().until(() -> !discovery.getInstances("shop").isEmpty());

      for (var node :
          List.of(
              json(application, memberlist.members()).get(0),
              json(application, memberlist.details("a")).get("node"),
              json(application, owners.ownerOf("k")),
              json(application, discovery.getInstances("shop")).at("/0/node"))) {
        var member = memberlist.node(node.get("name").asString()).orElseThrow();
        if (application != fields && application != onlyFields) {
          assertThat(node.get("address").asString()).isEqualTo(member.addressText());
          assertThat(node.get("tags").get("example.org/rack").asString()).isEqualTo("r7");
        }
      }
      assertThat(owners.toString()).contains("instances=[");
      json(application, application.context().getBean(Registration.class));
    }
  }

  @Test
  void aNodeTravelsInAClusterEventARequestAndAnAnswer() {
    var node = usual.memberlist().localNode();

    usual.context().getBean(ClusterEventPublisher.class).publish(new Moved(node));
    var answers = usual.context().getBean(ClusterRequests.class).askAll(new Echo(node)).join();

    assertThat(answers.values().values())
        .as(answers::toString)
        .containsExactly(node, node, node, node);
    for (var application : APPLICATIONS) {
      await().until(() -> values(application).moves.contains(new Moved(node)));
    }
  }
}
