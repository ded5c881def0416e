package io.memberlist.channel;

/**
 * Says that this node may have missed messages of a channel.
 *
 * @param sender the name of the node whose messages may be missing; the local node's for {@link
 *     Cause#RESTARTED}, which concerns all senders
 * @param cause why they may be missing
 */
public record Gap(String sender, Cause cause) {

  /** Why messages may be missing. */
  public enum Cause {
    /** This node was too slow or out of reach, and the sender's backlog was full or too old. */
    DROPPED,
    /**
     * A node that had sent or {@linkplain ChannelHandler#maySend may have sent} on this channel
     * failed, or stopped without confirming its last message. Often nothing is missing. If the node
     * returns, it sends what it still has.
     */
    SENDER_FAILED,
    /** Messages arrived while this node did not have the channel open. */
    NOT_OPEN,
    /**
     * This node was stopped for a while, and has been started again. Or it has caught an {@code
     * Error}, as in a full heap, and no other for two seconds. A scheduled task may have been lost
     * too. It also stands for all further gaps while 4,096 wait for the handler.
     */
    RESTARTED
  }
}
