package io.memberlist;

import io.memberlist.broadcast.TransmitLimitedQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks through which an application announces metadata, sends and receives messages, and
 * shares state. Every method does nothing by default.
 */
public interface Delegate {

  /**
   * Called by the thread that starts the node, before any other callback, on every start. Use it
   * for setup that may block or needs the node object. An exception fails the start.
   */
  default void beforeStart() {}

  /**
   * Returns the metadata to announce. Called by the thread that starts or updates the node.
   *
   * @param limit the maximum size in bytes, 512
   * @return at most {@code limit} bytes; empty for none
   */
  default byte[] nodeMeta(int limit) {
    return new byte[0];
  }

  /**
   * Called when a message arrives from another member. Runs on the messages thread, one message at
   * a time, and may block or call any method of the node.
   */
  default void notifyMsg(byte[] message) {}

  /**
   * Returns the messages to piggyback on the next packet. Called on the protocol thread, so it must
   * be quick and not block.
   *
   * @param overhead the extra bytes that each message takes up
   * @param limit the sum of (length + {@code overhead}) must not exceed it
   */
  default List<byte[]> getBroadcasts(int overhead, int limit) {
    var queue = broadcastQueue();
    return queue == null ? List.of() : queue.getBroadcasts(overhead, limit);
  }

  /**
   * Returns the queue that supplies all messages for {@link #getBroadcasts}. This lets the node
   * stay idle while the queue is empty instead of polling every gossip interval. The node calls
   * this once, at startup, and registers as the queue's listener. From then on, the queue refuses a
   * broadcast that fits into no packet.
   *
   * @return null, the default, if messages may come from elsewhere
   */
  default @Nullable TransmitLimitedQueue broadcastQueue() {
    return null;
  }

  /**
   * Returns the application state to send with the member list in a state exchange. Called on
   * stream threads, possibly on several at once.
   *
   * @param join whether the exchange is part of a join
   * @return at most 20 MiB; empty for none
   */
  default byte[] localState(boolean join) {
    return new byte[0];
  }

  /**
   * Merges another member's {@link #localState}, which is never empty. Called on stream threads,
   * possibly on several at once.
   *
   * @param join whether the exchange is part of a join
   */
  default void mergeRemoteState(byte[] state, boolean join) {}
}
