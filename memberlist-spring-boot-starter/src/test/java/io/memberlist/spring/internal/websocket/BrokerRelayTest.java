package io.memberlist.spring.internal.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.messaging.simp.stomp.StompBrokerRelayMessageHandler;
import org.springframework.web.socket.config.annotation.DelegatingWebSocketConfiguration;

/** The contexts have no node, so a relay that tried to connect or wanted a key would fail. */
@ExtendWith(OutputCaptureExtension.class)
class BrokerRelayTest {

  private static void start(GenericApplicationContext context) {
    context.registerBean(WebSocketRelay.class, () -> new WebSocketRelay(context, "shop"));
    context.refresh();
    context.close();
  }

  @Test
  void anApplicationWithABrokerRelayIsLeftAloneAndWarned(CapturedOutput log) {
    var context = new GenericApplicationContext();
    context.getBeanFactory().registerSingleton("relay", mock(StompBrokerRelayMessageHandler.class));

    start(context);

    assertThat(log.getOut()).contains("has no effect: the application's STOMP broker relay");
  }

  @Test
  void anApplicationWithWebSocketsButWithoutABrokerIsWarned(CapturedOutput log) {
    var context = new GenericApplicationContext();
    context.registerBean(DelegatingWebSocketConfiguration.class);
    AnnotationConfigUtils.registerAnnotationConfigProcessors(context);

    start(context);

    assertThat(log.getOut())
        .containsPattern("WARN.*no effect: the application has no STOMP broker");
  }
}
