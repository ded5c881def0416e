package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.test.TestApplication;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/** Spring closes the STOMP sessions of an instance that stops, and the application tells others. */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class StopWithSessionsTest {

  private static TestApplication start(String name, String seed) {
    return TestApplication.startLean(
        List.of(Broker.class, Room.class),
        "memberlist.name=" + name,
        "memberlist.websocket.enabled=true",
        "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
        "memberlist.join.seeds=" + seed);
  }

  /** A context that only stops shuts its node down much earlier than one that closes. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatListenersOfTheDisconnectsSendReachesTheOtherInstances(boolean closes, CapturedOutput log)
      throws Exception {
    try (var staying = start("staying", "");
        var stopping = start("stopping", staying.seed())) {
      var watcher = new Client();
      watcher.connect(staying).subscribe("/topic/room", watcher);
      await()
          .until(() -> {
            stopping.context().getBean(Room.class).say("hello");
            return watcher.heard.contains("hello");
          });
      for (int i = 0; i < 3; i++) {
        new Client().connect(stopping);
      }
      int logged = log.length();

      if (closes) {
        stopping.close();
      } else {
        stopping.context().stop();
      }

      await().until(() -> watcher.heard.stream().filter("gone"::equals).count() == 3);
      await().until(() -> staying.context().getBean(Room.class).departures.size() == 3);
      assertThat(log.toString().substring(logged).lines())
          .noneMatch(line -> line.contains(" WARN ") && line.contains("memberlist"));
    }
  }

  @Test
  void aContextThatStopsAndStartsServesSessionsAgain() throws Exception {
    try (var instance = start("only", "")) {
      var handler = instance.context().getBean("subProtocolWebSocketHandler", Lifecycle.class);

      instance.context().stop();
      instance.context().start();

      assertThat(handler.isRunning()).isTrue();
      assertThat(new Client().connect(instance).isConnected()).isTrue();
    }
  }

  private static final class Client extends StompSessionHandlerAdapter {
    final List<String> heard = new CopyOnWriteArrayList<>();

    StompSession connect(TestApplication instance) throws Exception {
      return new WebSocketStompClient(new StandardWebSocketClient())
          .connectAsync("ws://127.0.0.1:" + instance.port() + "/ws", this)
          .get(30, SECONDS);
    }

    @Override
    public Type getPayloadType(StompHeaders headers) {
      return byte[].class;
    }

    @Override
    public void handleFrame(StompHeaders headers, Object payload) {
      if (payload instanceof byte[] text) {
        heard.add(new String(text, UTF_8));
      }
    }
  }

  @ClusterEvent("departure")
  public record Departure(String session) {}

  static class Room {
    final List<Departure> departures = new CopyOnWriteArrayList<>();
    @Autowired SimpMessagingTemplate template;
    @Autowired ClusterEventPublisher events;

    void say(String text) {
      template.convertAndSend("/topic/room", text);
    }

    @EventListener
    void on(SessionDisconnectEvent event) {
      say("gone");
      events.publish(new Departure(event.getSessionId()));
    }

    @EventListener
    void on(Departure departure) {
      departures.add(departure);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebSocketMessageBroker
  static class Broker implements WebSocketMessageBrokerConfigurer {

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
      registry.addEndpoint("/ws");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
      registry.enableSimpleBroker("/topic");
    }
  }
}
