package io.memberlist.spring.internal.websocket;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;

/**
 * Passes a client's messages to the broker in order, although a thread pool handles them. Spring's
 * {@code preserveReceiveOrder} is not used, because it would also serialize the client's controller
 * calls, and hide interceptor errors from the client.
 */
final class ClientOrder implements ChannelInterceptor {

  private static final String ATTRIBUTE = ClientOrder.class.getName();

  /** The messages of one session that no thread of the pool has taken yet. */
  private static final class Pending {
    final Queue<Message<?>> messages = new ConcurrentLinkedQueue<>();
    final AtomicBoolean busy = new AtomicBoolean();
  }

  private final InterceptableChannel inbound;
  private final Consumer<Message<?>> handler;

  ClientOrder(InterceptableChannel inbound, Consumer<Message<?>> handler) {
    this.inbound = inbound;
    this.handler = handler;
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
  public void afterSendCompletion(
      Message<?> message, MessageChannel channel, boolean sent, @Nullable Exception failure) {
    var pending = sent ? null : pending(message);
    if (pending != null) {
      pending.messages.remove(message); // The thread pool has rejected the message.
    }
  }

  /**
   * Handles the queued messages of the given message's session, unless another thread is doing so.
   *
   * @return false if the message was never queued
   */
  boolean handleSessionOf(Message<?> message) {
    var pending = pending(message);
    while (pending != null && !pending.messages.isEmpty() && !pending.busy.getAndSet(true)) {
      try {
        var next = pending.messages.poll();
        if (next != null) {
          handler.accept(next);
        }
      } finally {
        pending.busy.set(false);
      }
    }
    return pending != null;
  }

  private @Nullable Pending pending(Message<?> message) {
    var headers = message.getHeaders();
    var session = SimpMessageHeaderAccessor.getSessionAttributes(headers);
    var interceptors = inbound.getInterceptors();
    // Queue only as the last interceptor, since a later one could change or reject the message.
    boolean isLast = interceptors.getLast().equals(this);
    return session != null
            && isLast
            && SimpMessageHeaderAccessor.getMessageType(headers) == SimpMessageType.MESSAGE
        ? (Pending) session.computeIfAbsent(ATTRIBUTE, name -> new Pending())
        : null;
  }
}
