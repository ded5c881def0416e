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
   * @param lastAckAt when that came
   * @param failedProbes in a row
   * @param streamOnly whether it answered the last one over the stream only
   */
  public record ProbeStats(long rttNanos, long lastAckAt, int failedProbes, boolean streamOnly) {

    public static final ProbeStats NONE = new ProbeStats(0, 0, 0, false);

    /** An ack came late, or by way of another member. */
    public ProbeStats withLateAck() {
      return failedProbes == 0 && !streamOnly
          ? this
          : new ProbeStats(rttNanos, lastAckAt, 0, false);
    }

    /** No ack came at all, but perhaps an answer over the stream. */
    public ProbeStats withoutAck(boolean streamAnswered) {
      return new ProbeStats(
          rttNanos, lastAckAt, streamAnswered ? 0 : failedProbes + 1, streamAnswered);
    }
  }

  NodeInfo info;
  NodeState state = NodeState.DEAD;
  int incarnation;

  /** When the state last changed. */
  long stateChangedAt;

  /** When the member was last told that it counts as dead or left here. */
  public long lastDeathNoticeAt;

  ProbeStats probeStats = ProbeStats.NONE;

  /** The burst of new members with which it may be dropped as forged; 0 for none. */
  public int burst;

  /** Another one with the same address, if there is an index of addresses. */
  @Nullable MemberRecord nextWithSameAddress;

  MemberRecord(NodeInfo info, long stateChangedAt) {
    this.info = info;
    this.stateChangedAt = stateChangedAt;
  }

  /** The record as it is now, for a view. */
  MemberRecord copy() {
    var copy = new MemberRecord(info, stateChangedAt);
    copy.state = state;
    copy.incarnation = incarnation;
    copy.probeStats = probeStats;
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

  public long stateChangedAt() {
    return stateChangedAt;
  }

  public ProbeStats probeStats() {
    return probeStats;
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
  public Node toNode(LongFunction<Instant> clock) {
    long rtt = probeStats.rttNanos;
    return info.toNode(
        state, incarnation, clock.apply(stateChangedAt), rtt == 0 ? null : Duration.ofNanos(rtt));
  }
}
