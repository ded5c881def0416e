package io.memberlist;

import java.time.Instant;

/**
 * Something that keeps a node from doing its part as a member, as it has found out itself.
 *
 * @param code what it is, for programs
 * @param text what it is and what to do, for people
 * @param since when it began, as far as is known
 */
public record Problem(Code code, String text, Instant since) {

  /** Kinds of problems; there may be more in later versions. */
  public enum Code {
    /** The node has ended by itself: {@link Memberlist#failure()}. */
    ENDED,
    /**
     * The protocol has stood still for some seconds, so the others will declare this node dead: an
     * {@link AliveDelegate} that waits, for instance.
     */
    PROTOCOL_STALLED,
    /** An event or message was handed to the application long ago and holds up all later ones. */
    CALLBACK_BLOCKED,
    /** More than half of a queue is taken; what does not fit in is lost. */
    QUEUE_FILLING,
    /** The operating system has dropped packets because they were not fetched in time. */
    PACKETS_LOST
  }
}
