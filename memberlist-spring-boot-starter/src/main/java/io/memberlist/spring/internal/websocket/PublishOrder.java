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
 * Switches on the broker's {@code preservePublishOrder}, without which messages may reach a client
 * out of order. Spring then stores the task that sends a client's next message in a header, so an
 * outbound interceptor that builds a new message would stall that client forever. Two interceptors,
 * before and after the application's, restore the header.
 */
final class PublishOrder {

  /** The messages as they were before interception. It is a stack, as interceptors may send too. */
  private static final ThreadLocal<Deque<Message<?>>> originals =
      ThreadLocal.withInitial(ArrayDeque::new);

  private PublishOrder() {}

  static void preserve(AbstractBrokerMessageHandler broker) {
    broker.setPreservePublishOrder(true);
    var outbound = (InterceptableChannel) broker.getClientOutboundChannel();
    var interceptors = new ArrayList<>(outbound.getInterceptors());
    interceptors.add(0, new Remember());
    interceptors.add(new Restore());
    // Replacing the list also makes Spring's interceptor, which runs the next-message task, precede
    // the application's in beforeHandle. Otherwise it would miss messages that they drop.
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
          .forEach((name, value) -> {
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
