package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.broadcast.TransmitLimitedQueue;

/**
 * Sends and receives user messages through the node, unless a Delegate bean handles them.
 *
 * @hidden
 */
@Internal
public interface NodeMessages {

  /**
   * Handles an incoming message.
   *
   * @return false if the message is not meant for this handler
   */
  boolean handle(byte[] message);

  /** Returns the queue that supplies all messages to be gossiped. */
  TransmitLimitedQueue broadcastQueue();

  /** Returns whether {@link #handle} is offered each message before a Delegate bean gets it. */
  default boolean worksBesideDelegate() {
    return false;
  }

  /**
   * Tells this handler that it will not be used, because the named Delegate bean handles messages
   * instead.
   */
  void replacedByDelegate(String bean);
}
