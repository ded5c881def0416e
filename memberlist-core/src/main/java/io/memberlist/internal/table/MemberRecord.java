package io.memberlist.internal.table;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of one member, or of itself. Only {@link MemberTable} changes what a view
 * shows; the public fields are bookkeeping of the protocol.
 */
public final class MemberRecord {

  /**
   * What probes of a member have shown.
   *
   * @param rttNanos round-trip time of the last direct ack, 0 if there was none
   * @param lastAck when that came
   * @param failedProbes in a row
   * @param streamOnly whether it answered the last one over the stream only
   */
  public record Observed(long rttNanos, long lastAck, int failedProbes, boolean streamOnly) {

    public static final Observed NOTHING = new Observed(0, 0, 0, false);

    /** An ack came late, or by way of another member. */
    public Observed answered() {
      return failedProbes == 0 && !streamOnly ? this : new Observed(rttNanos, lastAck, 0, false);
    }

    /** No ack came at all, but perhaps an answer over the stream. */
    public Observed failed(boolean streamAnswered) {
      return new Observed(rttNanos, lastAck, streamAnswered ? 0 : failedProbes + 1, streamAnswered);
    }
  }

  NodeInfo info;
  NodeState state = NodeState.DEAD;
  int incarnation;

  /** When the state last changed. */
  long since;

  /** When the member was last told that it counts as dead or left here. */
  public long toldAt;

  Observed observed = Observed.NOTHING;

  /** The burst of new members with which it may be dropped as forged; 0 for none. */
  public int burst;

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

  public NodeInfo info() {
    return info;
  }

  public NodeState state() {
    return state;
  }

  public int incarnation() {
    return incarnation;
  }

  public long since() {
    return since;
  }

  public Observed observed() {
    return observed;
  }

  public String name() {
    return info.name();
  }

  /** Where to talk to it. */
  public PeerAddress peer() {
    return new PeerAddress(info.name(), info.address());
  }

  /** Whether it is Alive or Suspect. */
  public boolean isMember() {
    return !state.deadOrLeft();
  }

  /** Whether an incarnation is newer than the record's. */
  public boolean isOlderThan(int other) {
    return Integer.compareUnsigned(incarnation, other) < 0;
  }

  /** The public record. */
  public Node node(LongFunction<Instant> clock) {
    long rtt = observed.rttNanos;
    return info.node(
        state, incarnation, clock.apply(since), rtt == 0 ? null : Duration.ofNanos(rtt));
  }
}
