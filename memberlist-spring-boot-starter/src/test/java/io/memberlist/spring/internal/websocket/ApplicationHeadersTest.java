package io.memberlist.spring.internal.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.LocalClients;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.broker.DefaultSubscriptionRegistry;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** A header that cannot travel fails the send if anything could read it, even on one instance. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class ApplicationHeadersTest {

  enum Audience {
    STAFF
  }

  static class Filter implements ChannelInterceptor {}

  static class Registry extends DefaultSubscriptionRegistry {}

  @EnableWebSocketMessageBroker
  static class Broker implements WebSocketMessageBrokerConfigurer {
    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
      endpoints.addEndpoint("/ws");
    }

    @Override
    public void configureClientOutboundChannel(ChannelRegistration channel) {
      channel.executor(new SyncTaskExecutor());
    }
  }

  private final List<Message<?>> delivered = new ArrayList<>();

  /** Starts an instance with one subscriber, whose messages go to {@link #delivered}. */
  private void run(
      Consumer<SimpleBrokerMessageHandler> setup, Consumer<SimpMessagingTemplate> test) {
    new WebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class, MemberlistWebSocketAutoConfiguration.class))
        .withUserConfiguration(Broker.class)
        .withPropertyValues(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.enabled=false",
            "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==",
            "memberlist.websocket.enabled=true")
        .run(context -> {
          var broker = context.getBean(SimpleBrokerMessageHandler.class);
          setup.accept(broker);
          broker.handleMessage(fromClient(SimpMessageType.CONNECT));
          broker.handleMessage(fromClient(SimpMessageType.SUBSCRIBE));
          ((SubscribableChannel) broker.getClientOutboundChannel()).subscribe(delivered::add);
          test.accept(context.getBean(SimpMessagingTemplate.class));
        });
  }

  private static Message<byte[]> fromClient(SimpMessageType type) {
    var headers = SimpMessageHeaderAccessor.create(type);
    headers.setSessionId("session");
    headers.setSubscriptionId("subscription");
    headers.setDestination("/topic/news");
    return MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders());
  }

  private static MessageBuilder<byte[]> withAudience(Object audience) {
    return MessageBuilder.withPayload(new byte[1]).setHeader("audience", audience);
  }

  private static void addFilter(SimpleBrokerMessageHandler broker) {
    ((InterceptableChannel) broker.getClientOutboundChannel()).addInterceptor(new Filter());
  }

  private void assertRefused(Consumer<SimpleBrokerMessageHandler> setup, String reader) {
    run(
        setup,
        template -> {
          for (var destination : List.of("/topic/news", "/user/ann/queue/mail")) {
            assertThatThrownBy(
                    () -> template.send(destination, withAudience(Audience.STAFF).build()))
                .isInstanceOf(MessageDeliveryException.class)
                .hasMessageContainingAll(
                    "'audience'", Audience.class.getName(), reader, "use a string");
          }
          assertThat(delivered).isEmpty();

          template.send("/topic/news", withAudience("STAFF").build());
          assertThat(delivered).hasSize(1);
        });
  }

  @Test
  void anOutboundInterceptorCouldReadIt() {
    assertRefused(ApplicationHeadersTest::addFilter, Filter.class.getName());
  }

  @Test
  void aSelectorCouldReadIt() {
    assertRefused(broker -> broker.setSelectorHeaderName("selector"), "selectors");
  }

  @Test
  void aSubscriptionRegistryOfTheApplicationCouldReadIt() {
    assertRefused(
        broker -> broker.setSubscriptionRegistry(new Registry()), Registry.class.getName());
  }

  @Test
  void withoutAReaderTheMessageIsSentWithoutAWarning(CapturedOutput log) {
    run(
        broker -> {},
        template -> template.send("/topic/news", withAudience(Audience.STAFF).build()));

    assertThat(delivered).hasSize(1);
    assertThat(log.getAll()).doesNotContain("audience");
  }

  @Test
  void aMessageForLocalClientsMayHaveAnyHeader() {
    var message = withAudience(Audience.STAFF).setHeader(LocalClients.HEADER, true).build();

    run(ApplicationHeadersTest::addFilter, template -> template.send("/topic/news", message));

    assertThat(delivered).hasSize(1);
  }
}
