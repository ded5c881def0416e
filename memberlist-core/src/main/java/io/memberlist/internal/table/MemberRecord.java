package io.memberlist.internal.table;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The local node's record of one member, or of itself.
 *
 * <p>Fields that appear in a {@link MembershipView} change only through {@link MemberTable}, which
 * keeps its counts and version in step. The public fields are protocol bookkeeping that no view
 * shows.
 */
public final class MemberRecord {

  /**
   * The results of probing a member.
   *
   * @param rttNanos the round-trip time of the last direct ack, or 0 if there was none
   * @param lastAckAt when the last direct ack arrived
   * @param failedProbes the number of consecutive failed probes
   * @param streamOnly whether the last probe was answered only by the TCP fallback ping
   */
  public record ProbeStats(long rttNanos, long lastAckAt, int failedProbes, boolean streamOnly) {

    public static final ProbeStats NONE = new ProbeStats(0, 0, 0, false);

    /** Returns the stats after a late or relayed ack, which gives no round-trip time. */
    public ProbeStats withLateAck() {
      return failedProbes == 0 && !streamOnly
          ? this
          : new ProbeStats(rttNanos, lastAckAt, 0, false);
    }

    /** Returns the stats after a probe that got no UDP ack, but perhaps one over TCP. */
    public ProbeStats withoutAck(boolean streamAnswered) {
      return new ProbeStats(
          rttNanos, lastAckAt, streamAnswered ? 0 : failedProbes + 1, streamAnswered);
    }
  }

  NodeInfo info;
  NodeState state = NodeState.DEAD;
  int incarnation;

  long stateChangedAt;

  /** When the member was last told that it is considered dead or left. Rate-limits the notice. */
  public long lastDeathNoticeAt;

  ProbeStats probeStats = ProbeStats.NONE;

  /** How many probes in a row were answered over TCP and got no ack over UDP, not even late. */
  public int streamOnlyProbes;

  /** The burst of joins that added this record, or 0. A forged burst is dropped as a whole. */
  public int burst;

  /** Chains the records that share an address in the table's address index. */
  @Nullable MemberRecord nextWithSameAddress;

  MemberRecord(NodeInfo info, long stateChangedAt) {
    this.info = info;
    this.stateChangedAt = stateChangedAt;
  }

  /** Copies the fields that a view shows. */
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

  public PeerAddress peer() {
    return new PeerAddress(info.name(), info.address());
  }

  /** Returns whether the node is alive or suspect. */
  public boolean isMember() {
    return !state.deadOrLeft();
  }

  /** Compares the record's incarnation with another one, both as unsigned numbers. */
  public boolean isOlderThan(int other) {
    return Integer.compareUnsigned(incarnation, other) < 0;
  }

  /** Converts the record to the public type, with {@code clock} mapping nano time to wall time. */
  public Node toNode(LongFunction<Instant> clock) {
    long rtt = probeStats.rttNanos;
    return info.toNode(
        state, incarnation, clock.apply(stateChangedAt), rtt == 0 ? null : Duration.ofNanos(rtt));
  }
}
