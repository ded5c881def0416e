package io.memberlist.spring.internal.websocket;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.simp.broker.OrderedMessageChannelDecorator;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;

/**
 * Intercepts a channel's messages on their way to the broker, and itself calls {@code beforeHandle}
 * and {@code afterMessageHandled} on the channel's other interceptors. That way the relay gets only
 * the messages that all interceptors accept, including those added later, and {@link ClientOrder}
 * can choose which message is next.
 */
final class Handling implements ExecutorChannelInterceptor {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final MessageChannel channel;
  private final LocalBroker local;
  private final BiConsumer<Message<?>, MessageHandler> relay;
  private final boolean inbound;
  private @Nullable ClientOrder order;

  private Handling(
      MessageChannel channel,
      LocalBroker local,
      BiConsumer<Message<?>, MessageHandler> relay,
      boolean inbound) {
    this.channel = channel;
    this.local = local;
    this.relay = relay;
    this.inbound = inbound;
  }

  /** Routes the application's messages through {@code relay}, which calls the broker's handlers. */
  static void ofBrokerChannel(
      AbstractBrokerMessageHandler broker,
      LocalBroker local,
      BiConsumer<Message<?>, MessageHandler> relay) {
    new Handling(broker.getBrokerChannel(), local, relay, false).install();
  }

  /** Routes the clients' messages through {@code relay}, which calls the broker's handlers. */
  static void ofInboundChannel(
      AbstractBrokerMessageHandler broker,
      LocalBroker local,
      BiConsumer<Message<?>, MessageHandler> relay) {
    var channel = broker.getClientInboundChannel();
    var handling = new Handling(channel, local, relay, true);
    if (!OrderedMessageChannelDecorator.supportsOrderedMessages(channel)) {
      handling.order = new ClientOrder((InterceptableChannel) channel, handling::handleQueued);
      ((InterceptableChannel) channel).addInterceptor(handling.order);
    }
    handling.install();
  }

  /**
   * Makes this the first interceptor. It replaces the whole list, because with {@code
   * addInterceptor(0, ...)} Spring would still call its {@code beforeHandle} last.
   */
  private void install() {
    var interceptors = new ArrayList<>(((InterceptableChannel) channel).getInterceptors());
    interceptors.add(0, this);
    ((InterceptableChannel) channel).setInterceptors(interceptors);
  }

  @Override
  public Message<?> preSend(Message<?> message, MessageChannel source) {
    if (inbound) {
      local.trackSession(message);
    }
    return message;
  }

  @Override
  public @Nullable Message<?> beforeHandle(
      Message<?> message, MessageChannel source, MessageHandler handler) {
    if (SimpMessageHeaderAccessor.getMessageType(message.getHeaders()) != SimpMessageType.MESSAGE
        || !local.handlers().contains(handler)) {
      return message;
    }
    if (order == null || !order.handleSessionOf(message)) {
      handle(message, handler);
    }
    return null;
  }

  /**
   * Passes a queued message to the handlers. A failure is only logged, because it has no caller to
   * go to and must not block later messages.
   */
  private void handleQueued(Message<?> message) {
    for (var handler : local.handlers()) {
      try {
        handle(message, handler);
      } catch (RuntimeException e) {
        log.error("Handling the message of a WebSocket client has failed", e);
      }
    }
  }

  private void handle(Message<?> original, MessageHandler handler) {
    var entered = new ArrayList<ExecutorChannelInterceptor>();
    var message = original;
    RuntimeException failure = null;
    try {
      for (var each : ((InterceptableChannel) channel).getInterceptors()) {
        if (each instanceof ExecutorChannelInterceptor interceptor && !each.equals(this)) {
          var next = interceptor.beforeHandle(message, channel, handler);
          if (next == null) {
            message = original;
            return;
          }
          message = next;
          entered.add(0, interceptor);
        }
      }
      relay.accept(message, handler);
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    } finally {
      afterHandled(entered, message, handler, failure);
    }
  }

  private void afterHandled(
      List<ExecutorChannelInterceptor> interceptors,
      Message<?> message,
      MessageHandler handler,
      @Nullable Exception failure) {
    for (var interceptor : interceptors) {
      try {
        interceptor.afterMessageHandled(message, channel, handler, failure);
      } catch (RuntimeException e) {
        log.error("afterMessageHandled of {} has failed", interceptor, e);
      }
    }
  }
}
