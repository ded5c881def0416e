package io.memberlist;

import java.time.Duration;
import java.util.List;

/**
 * The trace of a probe (a liveness check of one member) that has just ended.
 *
 * @param target name of the member probed
 * @param outcome how it ended
 * @param took the time from the ping to the end of the probe
 * @param waited the time spent waiting for a direct response before other members were asked;
 *     {@code took} if none were
 * @param helpers names of the members asked to ping the target, in order
 * @param nacks how many helpers reported that they got no response either
 * @param stream whether a stream to the target was tried as well
 */
public record ProbeTrace(
    String target,
    Outcome outcome,
    Duration took,
    Duration waited,
    List<String> helpers,
    int nacks,
    boolean stream) {

  /** How a probe ended. */
  public enum Outcome {
    /** The ping was answered in time. */
    ANSWERED,
    /** An answer came late, or through another member. */
    ANSWERED_LATE,
    /** The member responded only over a stream. */
    REACHED_BY_STREAM,
    /** No node could reach the member, so it is suspected. */
    UNANSWERED,
    /** The ping could not be sent due to a local error, which says nothing about the member. */
    NOT_SENT
  }

  /** Creates an instance with a defensive copy of the list. */
  public ProbeTrace {
    helpers = List.copyOf(helpers);
  }
}
