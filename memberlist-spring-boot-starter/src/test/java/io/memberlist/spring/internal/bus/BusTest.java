package io.memberlist.spring.internal.bus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.msgpack.core.MessagePack;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.converter.MessageConverter;

/** Two instances of one application that have the same id, and one of another application. */
@Tag("long")
@Tag("sockets")
class BusTest {

  private static final String KEY = "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final List<TestApplication> instances = new ArrayList<>();

  private static TestApplication start(List<Class<?>> configurations, String... properties) {
    var all = new ArrayList<>(List.of(properties));
    all.add(
        TestApplication.UNRELATED.replaceAll(
            "org\\.springframework\\.cloud\\.(?!loadb)[^,]*,?", ""));
    all.add("spring.cloud.bus.enabled=true");
    all.add("spring.cloud.bus.trace.enabled=true");
    all.add("management.endpoint.env.post.valid-keys-regex=colour|rate");
    all.add("spring.cloud.discovery.enabled=false");
    return TestApplication.start(configurations, all.toArray(String[]::new));
  }

  @BeforeAll
  static void startThree() {
    for (var id : List.of("shop:8080", "shop:8080", "stock")) {
      instances.add(
          start(
              List.of(Heard.class),
              KEY,
              "spring.application.name=" + id.split(":", 2)[0],
              "spring.cloud.bus.id=" + id,
              "memberlist.name=node-" + instances.size(),
              "memberlist.join.seeds=" + (instances.isEmpty() ? "" : instances.get(0).seed())));
    }
    await().until(() -> instances.stream().allMatch(each -> each.memberlist().numMembers() == 3));
  }

  @AfterAll
  static void stop() {
    instances.forEach(TestApplication::close);
  }

  @BeforeEach
  void forget() {
    instances.forEach(each -> each.context().getBean(Heard.class).events.clear());
  }

  private static <T> List<T> heard(int instance, Class<T> type) {
    var events = instances.get(instance).context().getBean(Heard.class).events;
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Each instance says something in turn, so whatever it has sent before has arrived. */
  private static void settle() {
    for (var instance : instances) {
      var context = instance.context();
      var said = new Said(context.getBean(ServiceMatcher.class).getBusId(), "settled");
      context.publishEvent(said);
      for (int i = 0; i < 3; i++) {
        int receiver = i;
        await().until(() -> heard(receiver, Said.class).stream().anyMatch(said::isSame));
      }
    }
  }

  private static List<Integer> refreshesAfter(String path) {
    assertThat(instances.get(0).post("/actuator/" + path, "{}").status()).isEqualTo(204);
    settle();
    return List.of(0, 1, 2).stream()
        .map(each -> heard(each, RefreshScopeRefreshedEvent.class).size())
        .toList();
  }

  @Test
  void refreshReachesEachInstanceOnceAndIsAcknowledgedByEach() {
    assertThat(refreshesAfter("busrefresh")).containsExactly(1, 1, 1);
    await()
        .untilAsserted(() ->
            assertThat(heard(0, AckRemoteApplicationEvent.class))
                .filteredOn(ack -> ack.getEvent() == RefreshRemoteApplicationEvent.class)
                .extracting(RemoteApplicationEvent::getOriginService)
                .containsExactlyInAnyOrder("shop:8080", "shop:8080@node-1", "stock"));
  }

  @Test
  void destinationsSelectInstances() {
    assertThat(refreshesAfter("busrefresh/stock")).containsExactly(0, 0, 1);
    assertThat(refreshesAfter("busrefresh/shop")).containsExactly(1, 1, 1);
    assertThat(refreshesAfter("busrefresh/shop:8080")).containsExactly(2, 2, 1);
    assertThat(refreshesAfter("busrefresh/shop:9090")).containsExactly(2, 2, 1);
  }

  @Test
  void propertyIsSetEverywhere() {
    instances.get(1).post("/actuator/busenv", "{\"name\":\"colour\",\"value\":\"green\"}");
    settle();
    assertThat(instances)
        .extracting(each -> each.context().getEnvironment().getProperty("colour"))
        .containsOnly("green");
  }

  @Test
  void eventOfTheApplicationArrivesOnce() {
    instances.get(1).context().publishEvent(new Said("shop:8080", "hello"));
    settle();
    for (int i = 0; i < 3; i++) {
      assertThat(heard(i, Said.class)).extracting(Said::getText).containsOnlyOnce("hello");
    }
  }

  @Test
  void classNamedByAnAcknowledgementIsNotLoaded() throws IOException {
    var converter = instances.get(0).context().getBean("busJsonConverter", MessageConverter.class);
    var codec = new BusCodec(null, converter);
    var ack = new AckRemoteApplicationEvent(this, "a", () -> "**", "**", "1", Said.class);
    assertThat(((AckRemoteApplicationEvent) codec.decode(codec.encode(ack))).getEvent())
        .isEqualTo(UnknownRemoteApplicationEvent.class);

    var json = "{\"type\":\"AckRemoteApplicationEvent\",\"event\":\"java.lang.String\"}";
    try (var out = MessagePack.newDefaultBufferPacker()) {
      out.packBoolean(false).addPayload(json.getBytes(UTF_8));
      assertThatThrownBy(() -> codec.decode(out.toByteArray())).isInstanceOf(IOException.class);
    }
  }

  @Test
  void anotherBridgeTakesItsPlace() {
    var noWeb = "spring.main.web-application-type=none";
    try (var other = start(List.of(Heard.class, OtherBridge.class), noWeb)) {
      assertThat(other.context().getBeanNamesForType(BusBridge.class)).containsExactly("broker");
    }
  }

  @Test
  void anotherDestinationIsABusOfItsOwn() {
    var apart = "spring.cloud.bus.destination=billing";
    var seed = "memberlist.join.seeds=" + instances.get(0).seed();
    try (var first = start(List.of(Heard.class), KEY, apart, seed, "memberlist.name=first");
        var second = start(List.of(Heard.class), KEY, apart, seed, "memberlist.name=second")) {
      await().until(() -> first.memberlist().numMembers() == 5);
      await().until(() -> instances.get(0).memberlist().numMembers() == 5);

      first.post("/actuator/busenv", "{\"name\":\"rate\",\"value\":\"7\"}");
      await().until(() -> second.context().getEnvironment().containsProperty("rate"));
      settle();

      assertThat(instances).noneMatch(a -> a.context().getEnvironment().containsProperty("rate"));
      assertThat(second.context().getBean(Heard.class).events).noneMatch(Said.class::isInstance);
    }
  }

  @Test
  void theDefaultDestinationHasTheReleasedChannel() {
    assertThat(MemberlistBusBridge.channelOf(new BusProperties().getDestination()))
        .isEqualTo("memberlist.bus");
  }

  @Test
  void withoutANodeTheBusServesItsOwnInstance() {
    try (var alone = start(List.of(Heard.class), "memberlist.enabled=false")) {
      assertThat(alone.post("/actuator/busrefresh", "{}").status()).isEqualTo(204);

      assertThat(alone.context().getBean(Heard.class).events)
          .filteredOn(RefreshScopeRefreshedEvent.class::isInstance)
          .hasSize(1);
    }
  }

  /** An application's own remote event. */
  @SuppressWarnings("serial")
  public static class Said extends RemoteApplicationEvent {
    private String text;

    public Said() {}

    Said(String origin, String text) {
      super(text, origin, () -> "**");
      this.text = text;
    }

    public String getText() {
      return text;
    }

    boolean isSame(Said other) {
      return getId().equals(other.getId());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @RemoteApplicationEventScan(basePackageClasses = Said.class)
  static class Heard {
    final List<Object> events = new CopyOnWriteArrayList<>();

    @EventListener({RemoteApplicationEvent.class, RefreshScopeRefreshedEvent.class})
    void heard(Object event) {
      events.add(event);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OtherBridge {

    @Bean
    BusBridge broker() {
      return event -> {};
    }
  }
}
