package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What this node knows of one member, or of itself. Only {@link MemberTable} changes it. */
final class MemberRecord {

  /**
   * What probes of a member have shown.
   *
   * @param rttNanos round-trip time of the last direct ack, 0 if there was none
   * @param lastAck when that came
   * @param failedProbes in a row
   * @param streamOnly whether it answered the last one over the stream only
   */
  record Observed(long rttNanos, long lastAck, int failedProbes, boolean streamOnly) {

    static final Observed NOTHING = new Observed(0, 0, 0, false);

    /** An ack came late, or by way of another member. */
    Observed answered() {
      return failedProbes == 0 && !streamOnly ? this : new Observed(rttNanos, lastAck, 0, false);
    }

    /** No ack came at all, but perhaps an answer over the stream. */
    Observed failed(boolean streamAnswered) {
      return new Observed(rttNanos, lastAck, streamAnswered ? 0 : failedProbes + 1, streamAnswered);
    }
  }

  NodeInfo info;
  NodeState state = NodeState.DEAD;
  int incarnation;

  /** When the state last changed. */
  long since;

  /** When the node was told of this state, since it announced itself all the same. */
  long toldAt;

  Observed observed = Observed.NOTHING;

  /** The burst of new members with which it may be dropped as forged; 0 for none. */
  int burst;

  /** Another one with the same address, if there is an index of addresses. */
  @Nullable MemberRecord sameAddress;

  MemberRecord(NodeInfo info, long since) {
    this.info = info;
    this.since = since;
  }

  /** The record as it is now, for a view. */
  MemberRecord copy() {
    var copy = new MemberRecord(info, since);
    copy.state = state;
    copy.incarnation = incarnation;
    copy.observed = observed;
    return copy;
  }

  String name() {
    return info.name();
  }

  /** Where to talk to it. */
  PeerAddress peer() {
    return new PeerAddress(info.name(), info.address());
  }

  /** Whether it is Alive or Suspect. */
  boolean isMember() {
    return !state.deadOrLeft();
  }

  /** Whether an incarnation is newer than the record's. */
  boolean isOlderThan(int other) {
    return Integer.compareUnsigned(incarnation, other) < 0;
  }

  /** The public record. */
  Node node(LongFunction<Instant> clock) {
    long rtt = observed.rttNanos;
    return info.node(
        state, incarnation, clock.apply(since), rtt == 0 ? null : Duration.ofNanos(rtt));
  }
}
