package io.memberlist.channel;

import io.memberlist.Node;

/**
 * Receives what arrives on a {@link Channel}. Its methods are called one at a time. An exception is
 * logged, and does not repeat the call.
 */
@FunctionalInterface
public interface ChannelHandler {

  /**
   * Handles a message.
   *
   * @param sender the name of the sending node, which may not be in the member list yet or any more
   * @param message belongs to the handler
   */
  void received(String sender, byte[] message);

  /** Says that messages may be missing here, between the sender's previous one and its next. */
  default void missed(Gap gap) {}

  /**
   * Returns messages that this node has sent to a member which cannot take them, in their order.
   * They are copied only if they are iterated.
   */
  default void refused(Node member, Refusal reason, Iterable<byte[]> messages) {}
}
