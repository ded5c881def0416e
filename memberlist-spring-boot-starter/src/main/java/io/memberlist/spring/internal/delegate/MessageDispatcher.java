package io.memberlist.spring.internal.delegate;

import io.memberlist.Delegate;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.spring.autoconfigure.NodeMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles user messages when the application has no {@link Delegate} bean.
 *
 * @param handlers the starter's features that send and receive messages
 * @param fallback receives the messages that no handler accepts
 */
record MessageDispatcher(List<NodeMessages> handlers, Consumer<byte[]> fallback)
    implements Delegate {

  @Override
  public void notifyMsg(byte[] message) {
    if (handlers.stream().noneMatch(handler -> handler.handle(message))) {
      fallback.accept(message);
    }
  }

  @Override
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    var messages = new ArrayList<byte[]>();
    int remaining = limit;
    for (var handler : handlers) {
      for (var message : handler.broadcastQueue().getBroadcasts(overhead, remaining)) {
        messages.add(message);
        remaining -= message.length + overhead;
      }
    }
    return messages;
  }

  /**
   * Returns the only broadcast queue, so that gossip can idle while it is empty, or null if several
   * handlers each have one.
   */
  @Override
  public @Nullable TransmitLimitedQueue broadcastQueue() {
    return switch (handlers.size()) {
      case 0 -> new TransmitLimitedQueue(1, () -> 1, () -> 0);
      case 1 -> handlers.get(0).broadcastQueue();
      default -> null;
    };
  }
}
