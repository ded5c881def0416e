package io.memberlist.spring.internal.websocket;

import static org.springframework.messaging.simp.broker.OrderedMessageChannelDecorator.getNextMessageTask;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.broker.AbstractBrokerMessageHandler;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.messaging.support.MessageHeaderAccessor;

/**
 * Switches on the broker's {@code preservePublishOrder}, without which a pool of threads writes to
 * each client in any order. Spring then keeps the task that releases a client's next message in a
 * header, so an outbound interceptor that builds a new message would stop that client for good. Two
 * interceptors around the application's put the header back.
 */
final class PublishOrder {

  /** The messages as they entered the interceptors; several if an interceptor sends one itself. */
  private static final ThreadLocal<Deque<Message<?>>> originals =
      ThreadLocal.withInitial(ArrayDeque::new);

  private PublishOrder() {}

  static void preserve(AbstractBrokerMessageHandler broker) {
    broker.setPreservePublishOrder(true);
    var outbound = (InterceptableChannel) broker.getClientOutboundChannel();
    var interceptors = new ArrayList<>(outbound.getInterceptors());
    interceptors.add(0, new Remember());
    interceptors.add(new Restore());
    // This also moves Spring's interceptor, which runs the task, before the application's in
    // beforeHandle. Behind them, it would not hear of a message that they drop.
    outbound.setInterceptors(interceptors);
  }

  private static final class Remember implements ExecutorChannelInterceptor {

    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      originals.get().push(message);
      return message;
    }

    @Override
    public void afterSendCompletion(
        Message<?> message, MessageChannel channel, boolean sent, @Nullable Exception failure) {
      forget();
    }

    @Override
    public Message<?> beforeHandle(
        Message<?> message, MessageChannel channel, MessageHandler handler) {
      return preSend(message, channel);
    }

    @Override
    public void afterMessageHandled(
        Message<?> message,
        MessageChannel channel,
        MessageHandler handler,
        @Nullable Exception failure) {
      forget();
    }

    private static void forget() {
      originals.get().pop();
    }
  }

  private static final class Restore implements ExecutorChannelInterceptor {

    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      var original = originals.get().element();
      var task = getNextMessageTask(original);
      if (task == null || task.equals(getNextMessageTask(message))) {
        return message;
      }
      var headers = MessageHeaderAccessor.getMutableAccessor(message);
      original
          .getHeaders()
          .forEach(
              (name, value) -> {
                if (task.equals(value)) {
                  headers.setHeader(name, task);
                }
              });
      return MessageBuilder.createMessage(message.getPayload(), headers.getMessageHeaders());
    }

    @Override
    public Message<?> beforeHandle(
        Message<?> message, MessageChannel channel, MessageHandler handler) {
      return preSend(message, channel);
    }
  }
}
