package io.memberlist.spring.internal.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.messaging.simp.SimpMessagingTemplate;

/** An application whose instances do not all serve WebSocket clients. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class WorkersTest {

  private static final List<Class<?>> BROKER = List.of(WebSocketTest.Broker.class);

  private final List<TestApplication> instances = new ArrayList<>();

  @AfterEach
  void stop() {
    instances.forEach(TestApplication::close);
  }

  private TestApplication start(String name, List<Class<?>> beans, boolean relay, String web) {
    var instance =
        TestApplication.startLean(
            beans,
            "memberlist.name=" + name,
            "memberlist.websocket.enabled=" + relay,
            "spring.main.web-application-type=" + web,
            "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
            "memberlist.join.seeds=" + (instances.isEmpty() ? "" : instances.get(0).seed()));
    instances.add(instance);
    await().until(() -> instances.get(0).memberlist().numMembers() == instances.size());
    return instance;
  }

  @Test
  void onlyAnInstanceThatMayHaveClientsMissesAMessage(CapturedOutput log) {
    var web = start("web", BROKER, true, "servlet").context();
    var template = web.getBean(SimpMessagingTemplate.class);
    var meters = web.getBean(MeterRegistry.class);
    var unsent = meters.get("memberlist.relay.lost").tag("reason", "unsent").functionCounter();
    start("worker-with-actuator", List.of(), true, "servlet");
    start("worker-with-relay-off", List.of(), false, "none");
    template.convertAndSend("/topic/all", "first");

    start("web-with-relay-off", BROKER, false, "servlet");
    template.convertAndSend("/topic/all", "second");

    await().until(() -> log.getOut().contains("gets no messages"));
    assertThat(log.getOut())
        .containsPattern("WARN.*web-with-relay-off gets no messages")
        .containsPattern("INFO.*the application has no STOMP broker");
    assertThat(unsent.count()).isOne();
  }
}
