package io.memberlist;

import java.time.Instant;

/**
 * A problem that keeps a node from working properly as a member, as detected by the node itself.
 *
 * @param code the machine-readable kind of problem
 * @param text a human-readable description and remedy
 * @param since when it began, as far as is known
 */
public record Problem(Code code, String text, Instant since) {

  /** Kinds of problems; there may be more in later versions. */
  public enum Code {
    /** A fatal error has stopped the node; see {@link Memberlist#failure()}. */
    ENDED,
    /**
     * The protocol has been stalled for several seconds, for example by a blocking {@link
     * AliveDelegate}, so other members will consider this node dead. Or the loop that sends on
     * channels, or the timer of the election or of ownership, has not run for 30 s.
     */
    PROTOCOL_STALLED,
    /** A long-running event or message callback is holding up all later ones. */
    CALLBACK_BLOCKED,
    /** A queue is more than half full. Entries that do not fit are dropped. */
    QUEUE_FILLING,
    /** The operating system has dropped packets because they were not read in time. */
    PACKETS_LOST,
    /** Messages or cluster events have waited for their handler for more than ten seconds. */
    FALLING_BEHIND,
    /** The node has seeds but could not join any, so it acts as if it were the only instance. */
    NOT_JOINED,
    /**
     * The members answer this node's probes, but none has probed it for 60 probe intervals. They
     * cannot reach its advertised address, or list another node under its name.
     */
    UNREACHABLE
  }
}
