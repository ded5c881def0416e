package io.memberlist.spring.internal.websocket;

import static org.springframework.messaging.core.AbstractMessageSendingTemplate.CONVERSION_HINT_HEADER;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.MessageHeaders;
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
  private final Set<String> sessions = ConcurrentHashMap.newKeySet();

  LocalBroker(SimpleBrokerMessageHandler broker, BeanFactory beans) {
    this.broker = broker;
    users = beans.getBean("userDestinationMessageHandler", UserDestinationMessageHandler.class);
    registry = beans.getBean("userRegistry", SimpUserRegistry.class);
    userPrefix =
        beans
            .getBean("brokerMessagingTemplate", SimpMessagingTemplate.class)
            .getUserDestinationPrefix();
  }

  /** Notes which sessions are on this instance. The user registry knows only those with a user. */
  void trackSession(Message<?> inbound) {
    var session = SimpMessageHeaderAccessor.getSessionId(inbound.getHeaders());
    var type = SimpMessageHeaderAccessor.getMessageType(inbound.getHeaders());
    if (session != null && type == SimpMessageType.CONNECT) {
      sessions.add(session);
    } else if (session != null && type == SimpMessageType.DISCONNECT) {
      sessions.remove(session);
    }
  }

  /**
   * Delivers a message from another instance. It bypasses the broker channel, because the
   * interceptors have already run on the sending instance.
   */
  void deliver(Message<?> message, Recipient recipient) {
    var session = recipient.session();
    // Drop a message for one session unless that session is here and the destination names it or
    // its user. Spring would otherwise give the message to all of the user's sessions.
    if (session != null && !(sessions.contains(session) && isAddressed(session, message))) {
      return;
    }
    if (recipient.broker()) {
      broker.handleMessage(message);
    }
    if (recipient.users() && namesUser(message)) {
      users.handleMessage(message);
    }
  }

  /** Returns the handlers that deliver messages to subscribers. */
  List<MessageHandler> handlers() {
    return List.of(broker, users);
  }

  /**
   * Returns who should get the message on other instances, or null for nobody. A single session is
   * returned only if it is not on this instance; the caller must then skip the local handler.
   */
  @Nullable Recipient recipient(Message<?> message, MessageHandler handler) {
    var headers = message.getHeaders();
    var destination = SimpMessageHeaderAccessor.getDestination(headers);
    if (destination == null) {
      return null;
    }
    boolean toUser = destination.startsWith(userPrefix);
    var prefixes = broker.getDestinationPrefixes();
    // A broker that is configured with the prefix "/user" also serves user destinations as topics.
    boolean toTopic =
        prefixes.isEmpty() ? !toUser : prefixes.stream().anyMatch(destination::startsWith);
    if (handler.equals(broker)) {
      return !toTopic ? null : toUser ? Recipient.BROKER : Recipient.ALL;
    }
    if (!namesUser(message)) {
      return null;
    }
    var session = SimpMessageHeaderAccessor.getSessionId(headers);
    if (session != null && !isOrWasHere(session, headers)) {
      return Recipient.session(session);
    }
    if (session != null
        && (isAddressed(session, message)
            || isReplyToOneSession(headers.get(CONVERSION_HINT_HEADER)))) {
      return null;
    }
    return toTopic ? Recipient.USERS : Recipient.ALL;
  }

  /**
   * Returns whether the destination has the user prefix, a user name and a further path. Spring
   * throws an exception if that path is missing.
   */
  private boolean namesUser(Message<?> message) {
    var destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
    return destination != null
        && destination.startsWith(userPrefix)
        && destination.indexOf('/', userPrefix.length()) > 0;
  }

  /**
   * Returns whether the session is or was on this instance. If it has ended, the headers can still
   * show that: a local client's message has session attributes, and a controller's reply has a
   * conversion hint.
   */
  private boolean isOrWasHere(String session, MessageHeaders headers) {
    return sessions.contains(session)
        || SimpMessageHeaderAccessor.getSessionAttributes(headers) != null
        || headers.get(CONVERSION_HINT_HEADER) instanceof MethodParameter;
  }

  /** Returns whether the message's destination names the session, or the session's user. */
  private boolean isAddressed(String session, Message<?> message) {
    var destination = SimpMessageHeaderAccessor.getDestination(message.getHeaders());
    if (destination == null || !destination.startsWith(userPrefix)) {
      return false;
    }
    var name = destination.substring(userPrefix.length()).split("/", 2)[0].replace("%2F", "/");
    var user = registry.getUser(name);
    return name.equals(session) || (user != null && user.getSession(session) != null);
  }

  /**
   * Returns whether the message is the reply of a {@code @SendToUser(broadcast = false)} method. It
   * finds the method in the conversion hint header, so it works even after the session has ended.
   */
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
