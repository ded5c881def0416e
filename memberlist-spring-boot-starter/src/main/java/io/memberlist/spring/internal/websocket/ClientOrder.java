package io.memberlist.spring.internal.websocket;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.ExecutorChannelInterceptor;

/**
 * Gives what a client sends straight to the broker to the local subscribers in order, although a
 * pool of threads handles it. Spring's {@code preserveReceiveOrder} would also make the client's
 * calls of controllers wait for each other, and hide the errors of interceptors from it.
 */
final class ClientOrder implements ExecutorChannelInterceptor {

  private static final String ATTRIBUTE = ClientOrder.class.getName();

  /** The messages of one session that no thread of the pool has taken yet. */
  private static final class Pending {
    final Queue<Message<?>> messages = new ConcurrentLinkedQueue<>();

    synchronized void deliverTo(LocalBroker broker) {
      for (var next = messages.poll(); next != null; next = messages.poll()) {
        broker.deliver(next);
      }
    }
  }

  private final LocalBroker broker;

  ClientOrder(LocalBroker broker) {
    this.broker = broker;
  }

  @Override
  public Message<?> preSend(Message<?> message, MessageChannel channel) {
    var pending = pending(message);
    if (pending != null) {
      pending.messages.add(message);
    }
    return message;
  }

  @Override
  public @Nullable Message<?> beforeHandle(
      Message<?> message, MessageChannel channel, MessageHandler handler) {
    var pending = broker.includes(handler) ? pending(message) : null;
    if (pending == null) {
      return message;
    }
    pending.deliverTo(broker);
    return null;
  }

  private @Nullable Pending pending(Message<?> message) {
    var session = SimpMessageHeaderAccessor.getSessionAttributes(message.getHeaders());
    return session != null && broker.accepts(message)
        ? (Pending) session.computeIfAbsent(ATTRIBUTE, name -> new Pending())
        : null;
  }
}
