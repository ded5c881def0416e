package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.broadcast.TransmitLimitedQueue;

/**
 * Sends and receives user messages through the node. By default, a Delegate bean replaces this
 * handler.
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

  /** Returns the queue of the messages that this handler wants gossiped. */
  TransmitLimitedQueue broadcastQueue();

  /**
   * Returns whether this handler stays in use if the application has a Delegate bean. It is then
   * offered each message before that bean.
   */
  default boolean worksBesideDelegate() {
    return false;
  }

  /**
   * Tells this handler that it will not be used, because the named Delegate bean handles messages
   * instead.
   */
  void replacedByDelegate(String bean);
}
