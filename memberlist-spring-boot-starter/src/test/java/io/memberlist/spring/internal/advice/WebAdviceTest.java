package io.memberlist.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebSession;
import org.springframework.web.socket.config.annotation.EnableWebSocket;
import org.springframework.web.socket.config.annotation.WebSocketConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketHandlerRegistry;
import org.springframework.web.socket.handler.TextWebSocketHandler;

/** The advice finds the web beans under the names that Spring itself gives them. */
@Tag("boot")
@Tag("sockets")
class WebAdviceTest {

  @EnableWebSocket
  static class Chat implements WebSocketConfigurer {
    @Override
    public void registerWebSocketHandlers(WebSocketHandlerRegistry registry) {
      registry.addHandler(new TextWebSocketHandler(), "/chat").withSockJS();
    }
  }

  @EnableScheduling
  static class Everywhere {
    @Scheduled(cron = "0 0 0 1 1 *")
    public void run() {}
  }

  @RestController
  static class ReactiveLogin {
    @GetMapping("/login")
    public String login(WebSession session) {
      session.start();
      return session.getId();
    }
  }

  @Test
  void sockJsIsNamedWithoutStomp() {
    try (var a =
            TestApplication.startLean(List.of(Chat.class, Everywhere.class), "memberlist.name=a");
        var b = secondInstance(a)) {
      awaitMeeting(a, b);

      assertThat(advice(a)).contains("sockjs").doesNotContain("broker");
    }
  }

  @Test
  void theSessionsOfWebFluxAreNamedAfterTheFirstLogin() {
    try (var a =
            TestApplication.startLean(
                List.of(ReactiveLogin.class, Everywhere.class),
                "memberlist.name=a",
                "spring.main.web-application-type=reactive");
        var b = secondInstance(a)) {
      awaitMeeting(a, b);
      assertThat(advice(a)).doesNotContain("sessions");

      assertThat(a.get("/login").status()).isEqualTo(200);

      assertThat(advice(a)).contains("sessions");
    }
  }

  private static TestApplication secondInstance(TestApplication first) {
    return TestApplication.startWithoutWeb(
        List.of(), "memberlist.name=b", "memberlist.join.seeds=" + first.seed());
  }

  /** The advice exists once the instances have met. */
  private static void awaitMeeting(TestApplication a, TestApplication b) {
    await().until(() -> b.memberlist().numMembers() == 2 && advice(a).contains("scheduled"));
  }

  private static List<String> advice(TestApplication application) {
    var items = application.get("/actuator/memberlist/advice").json().get("advice");
    return items.valueStream().map(item -> item.get("id").asString()).toList();
  }
}
