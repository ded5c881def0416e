package io.memberlist.spring.internal.websocket;

import static org.springframework.messaging.core.AbstractMessageSendingTemplate.CONVERSION_HINT_HEADER;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;

/** This instance's simple broker, together with the handler that resolves user destinations. */
final class LocalBroker {

  private final SimpleBrokerMessageHandler broker;
  private final UserDestinationMessageHandler users;
  private final SimpUserRegistry registry;
  private final String userPrefix;

  LocalBroker(SimpleBrokerMessageHandler broker, BeanFactory beans) {
    this.broker = broker;
    users = beans.getBean("userDestinationMessageHandler", UserDestinationMessageHandler.class);
    registry = beans.getBean("userRegistry", SimpUserRegistry.class);
    userPrefix =
        beans
            .getBean("brokerMessagingTemplate", SimpMessagingTemplate.class)
            .getUserDestinationPrefix();
  }

  /** Bypasses the broker channel, whose interceptors have seen the message where it was sent. */
  void deliver(Message<?> message) {
    broker.handleMessage(message);
    users.handleMessage(message);
  }

  boolean includes(MessageHandler handler) {
    return handler.equals(broker) || handler.equals(users);
  }

  /** Returns whether this is a message to subscribers, unlike a subscription or a heartbeat. */
  boolean accepts(Message<?> message) {
    var destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
    var prefixes = broker.getDestinationPrefixes();
    return SimpMessageHeaderAccessor.getMessageType(message.getHeaders()) == SimpMessageType.MESSAGE
        && destination != null
        && (destination.startsWith(userPrefix)
            || prefixes.isEmpty()
            || prefixes.stream().anyMatch(destination::startsWith));
  }

  /** Returns whether Spring gives the message to just one session, which is on this instance. */
  boolean isForOneSession(Message<?> message) {
    var headers = message.getHeaders();
    // Spring marks each copy that it has made for one of a user's sessions with this header.
    if (SimpMessageHeaderAccessor.getFirstNativeHeader(
            SimpMessageHeaderAccessor.ORIGINAL_DESTINATION, headers)
        != null) {
      return true;
    }
    var destination = SimpMessageHeaderAccessor.getDestination(headers);
    var session = SimpMessageHeaderAccessor.getSessionId(headers);
    if (session == null || destination == null || !destination.startsWith(userPrefix)) {
      return false;
    }
    var name = destination.substring(userPrefix.length()).split("/", 2)[0].replace("%2F", "/");
    var user = registry.getUser(name);
    return name.equals(session)
        || isReplyToOneSession(headers.get(CONVERSION_HINT_HEADER))
        || (user != null && user.getSession(session) != null);
  }

  /** A controller's reply names its method, which tells this even after the session has ended. */
  private static boolean isReplyToOneSession(@Nullable Object hint) {
    if (!(hint instanceof MethodParameter reply)) {
      return false;
    }
    return Stream.of(reply.getExecutable(), reply.getDeclaringClass())
        .map(place -> AnnotatedElementUtils.findMergedAnnotation(place, SendToUser.class))
        .filter(Objects::nonNull)
        .findFirst()
        .filter(annotation -> !annotation.broadcast())
        .isPresent();
  }
}
