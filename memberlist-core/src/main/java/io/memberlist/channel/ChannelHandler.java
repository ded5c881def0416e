package io.memberlist.channel;

import io.memberlist.Node;

/**
 * Receives what arrives on a {@link Channel}. Its methods are called one at a time. An exception is
 * logged, and does not repeat the call.
 */
@FunctionalInterface
public interface ChannelHandler {

  /** For a channel that only sends, or is used only for its thread and timers. */
  ChannelHandler NONE =
      new ChannelHandler() {
        @Override
        public void received(String sender, byte[] message) {}

        @Override
        public boolean maySend(Node member) {
          return false;
        }
      };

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
   * Says that the node of a sender has stopped, after its last message. The member list need not
   * show that, for example if another process has taken its name at once.
   */
  default void senderStopped(String sender) {}

  /**
   * Returns whether a member that has never been heard on this channel may have sent on it. Return
   * false for members that you know not to send, such as Go programs.
   *
   * <p>It is asked when that member has failed, also after its leave, or has left while this node
   * was paused or out of reach. If so, {@link #missed} is the next call, because its first messages
   * may have been lost with it. After such an absence it is also asked for running members, and
   * after a suspicion for the suspect. Of those, only one that has been restarted meanwhile causes
   * a gap.
   */
  default boolean maySend(Node member) {
    return true;
  }

  /**
   * Returns messages that this node has sent to a member which cannot take them, in their order.
   * They are copied only if they are iterated.
   */
  default void refused(Node member, Refusal reason, Iterable<byte[]> messages) {}
}
