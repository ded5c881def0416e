package io.memberlist.libraries;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.core.env.Environment;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.messaging.access.intercept.AuthorizationChannelInterceptor;
import org.springframework.security.messaging.access.intercept.MessageMatcherDelegatingAuthorizationManager;
import org.springframework.security.messaging.context.SecurityContextChannelInterceptor;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.StompSubProtocolErrorHandler;

/** A chat with Spring Security, selectors, and interceptors on all three channels. */
@EnableWebSocketMessageBroker
class GuardedChat implements WebSocketMessageBrokerConfigurer {

  /** The broker, the handler of user destinations and that of controllers. */
  private static final int HANDLERS = 3;

  private final Map<String, String> users = new ConcurrentHashMap<>();
  private final BlockingQueue<String> subscribed = new LinkedBlockingQueue<>();
  private final int threads;

  /** Without the relay, only a single thread keeps messages in order. */
  GuardedChat(Environment environment) {
    threads = environment.getRequiredProperty("chat.threads", Integer.class);
  }

  /** Returns the session, once all handlers have had its subscription. */
  String awaitSubscription() throws InterruptedException {
    String session = null;
    for (int i = 0; i < HANDLERS; i++) {
      session = subscribed.poll(60, SECONDS);
      assertThat(session).isNotNull();
    }
    return session;
  }

  @Override
  public void registerStompEndpoints(StompEndpointRegistry registry) {
    registry.addEndpoint("/ws");
    registry.setErrorHandler(
        new StompSubProtocolErrorHandler() {
          @Override
          public Message<byte[]> handleClientMessageProcessingError(
              Message<byte[]> message, Throwable failure) {
            return null; // A client that was refused stays connected.
          }
        });
  }

  @Override
  public void configureMessageBroker(MessageBrokerRegistry registry) {
    registry.setApplicationDestinationPrefixes("/app");
    registry.enableSimpleBroker("/topic", "/queue", "/user/room").setSelectorHeaderName("selector");
    registry.configureBrokerChannel().interceptors(new Moderator("broker"));
  }

  @Override
  public void configureClientInboundChannel(ChannelRegistration registration) {
    var rules = MessageMatcherDelegatingAuthorizationManager.builder();
    rules.simpDestMatchers("/topic/staff").hasRole("staff").anyMessage().permitAll();
    registration
        .interceptors(
            new Login(),
            new SecurityContextChannelInterceptor(),
            new AuthorizationChannelInterceptor(rules.build()),
            new Moderator("in"))
        .taskExecutor()
        .corePoolSize(threads);
  }

  @Override
  public void configureClientOutboundChannel(ChannelRegistration registration) {
    registration
        .interceptors(new RoleFilter(), new Moderator("out"))
        .taskExecutor()
        .corePoolSize(threads);
  }

  private final class Login implements ExecutorChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      var headers = MessageHeaderAccessor.getAccessor(message, StompHeaderAccessor.class);
      var login = headers.getLogin();
      if (login != null) {
        headers.setUser(new TestingAuthenticationToken(login, "", "ROLE_" + login));
        users.put(headers.getSessionId(), login);
      }
      return message;
    }

    @Override
    public void afterMessageHandled(
        Message<?> message, MessageChannel channel, MessageHandler handler, Exception failure) {
      var headers = SimpMessageHeaderAccessor.wrap(message);
      if (headers.getMessageType() == SimpMessageType.SUBSCRIBE) {
        subscribed.add(headers.getSessionId());
      }
    }
  }

  private final class RoleFilter implements ChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      var user =
          users.getOrDefault(SimpMessageHeaderAccessor.getSessionId(message.getHeaders()), "");
      return message.getHeaders().get("roles") instanceof Set<?> roles && !roles.contains(user)
          ? null
          : message;
    }
  }

  /** Obeys a payload such as {@code drop in.preSend}. */
  private record Moderator(String channelName) implements ExecutorChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      return obey(message, "preSend");
    }

    @Override
    public Message<?> beforeHandle(
        Message<?> message, MessageChannel channel, MessageHandler handler) {
      // Both handlers would register this subscription under one id, and the first would win.
      var headers = SimpMessageHeaderAccessor.wrap(message);
      boolean rival =
          handler instanceof UserDestinationMessageHandler
              && headers.getMessageType() == SimpMessageType.SUBSCRIBE
              && headers.getDestination().startsWith("/user/room");
      return rival ? null : obey(message, "beforeHandle");
    }

    private Message<?> obey(Message<?> message, String hook) {
      var text = new String((byte[]) message.getPayload(), ISO_8859_1);
      if (!text.endsWith(" " + channelName + "." + hook)) {
        return message;
      }
      var old = SimpMessageHeaderAccessor.wrap(message);
      var headers = SimpMessageHeaderAccessor.create();
      headers.setSessionId(old.getSessionId());
      headers.setSubscriptionId(old.getSubscriptionId());
      headers.setDestination(text.startsWith("move") ? "/topic/rooms" : old.getDestination());
      return switch (text.split(" ", 2)[0]) {
        case "drop" -> null;
        case "throw" -> throw new IllegalStateException("refused");
        case "mask" ->
            MessageBuilder.createMessage("****".getBytes(ISO_8859_1), message.getHeaders());
        default -> MessageBuilder.createMessage(message.getPayload(), headers.getMessageHeaders());
      };
    }
  }
}
