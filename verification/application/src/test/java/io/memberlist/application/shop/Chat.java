package io.memberlist.application.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** STOMP with the simple broker, a moderator, and a topic and single messages for staff only. */
@Configuration(proxyBeanMethods = false)
@EnableWebSocketMessageBroker
class Chat implements WebSocketMessageBrokerConfigurer {

  static final String STAFF_ONLY = "staffOnly";

  private final Set<String> staffSessions = ConcurrentHashMap.newKeySet();

  @Override
  public void registerStompEndpoints(StompEndpointRegistry registry) {
    registry.addEndpoint("/chat");
  }

  @Override
  public void configureMessageBroker(MessageBrokerRegistry registry) {
    registry.enableSimpleBroker("/topic");
    registry.setPreservePublishOrder(true);
  }

  @Override
  public void configureClientInboundChannel(ChannelRegistration registration) {
    // One thread keeps the order of a client's messages, also where an interceptor drops some.
    registration.taskExecutor().corePoolSize(1).maxPoolSize(1);
    registration.interceptors(new StaffTopic(), new Moderator());
  }

  @Override
  public void configureClientOutboundChannel(ChannelRegistration registration) {
    registration.interceptors(new StaffMessages());
  }

  private final class StaffTopic implements ChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      var headers = SimpMessageHeaderAccessor.wrap(message);
      if (headers.getUser() instanceof Authentication user
          && AuthorityUtils.authorityListToSet(user.getAuthorities()).contains("ROLE_STAFF")) {
        staffSessions.add(headers.getSessionId());
        return message;
      }
      return "/topic/staff".equals(headers.getDestination()) ? null : message;
    }
  }

  private static final class Moderator implements ExecutorChannelInterceptor {
    @Override
    public Message<?> beforeHandle(
        Message<?> message, MessageChannel channel, MessageHandler handler) {
      if (SimpMessageHeaderAccessor.getMessageType(message.getHeaders())
          != SimpMessageType.MESSAGE) {
        return message;
      }
      var text = new String((byte[]) message.getPayload(), UTF_8);
      var masked = text.replaceAll("\\d", "*").getBytes(UTF_8);
      return text.contains("spam")
          ? null
          : MessageBuilder.createMessage(masked, message.getHeaders());
    }
  }

  private final class StaffMessages implements ChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      var headers = message.getHeaders();
      var session = SimpMessageHeaderAccessor.getSessionId(headers);
      return headers.containsKey(STAFF_ONLY) && !staffSessions.contains(session) ? null : message;
    }
  }
}
