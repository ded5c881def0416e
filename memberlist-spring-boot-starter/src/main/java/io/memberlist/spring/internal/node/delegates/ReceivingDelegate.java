package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Delegate;
import io.memberlist.broadcast.TransmitLimitedQueue;
import java.util.function.Consumer;

/**
 * Receives user messages when the application has no {@link Delegate} bean.
 *
 * @param broadcastQueue always empty; it lets gossip idle, instead of asking for broadcasts
 */
record ReceivingDelegate(Consumer<byte[]> receiver, TransmitLimitedQueue broadcastQueue)
    implements Delegate {

  ReceivingDelegate(Consumer<byte[]> receiver) {
    this(receiver, new TransmitLimitedQueue(1, () -> 1, () -> 0));
  }

  @Override
  public void notifyMsg(byte[] message) {
    receiver.accept(message);
  }
}
