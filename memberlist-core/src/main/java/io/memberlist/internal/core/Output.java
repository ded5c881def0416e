package io.memberlist.internal.core;

import io.memberlist.ProbeTrace;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the core tells its driver to do. Called synchronously; must not call back into the core. */
public interface Output {

  /** What came of sending a packet. */
  enum SendResult {
    SENT,
    /** The network refused it: as good as lost, the probe goes on. */
    REMOTE_FAILURE,
    /** This node could not send it: no fault of the peer. */
    LOCAL_FAILURE
  }

  /** How a stream that the core asked for ended. */
  enum StreamResult {
    /** The push/pull completed, or the stream ping was answered. */
    SUCCESS,
    FAILURE,
    /** The connection was refused, because nobody listens there or a firewall says so. */
    REFUSED,
    /** The peer promised to keep a standing stream open, and then it was closed in order. */
    CLOSED
  }

  /**
   * Sends one packet.
   *
   * @param to where
   * @param toName name of the node there; empty if unknown
   * @param messages complete messages with type byte, 1 to 255
   * @param crc whether the receiver is known to understand the checksum
   * @param kind {@code MESSAGES_SENT_PROBE} or {@code MESSAGES_SENT_GOSSIP}: what the packet is for
   */
  SendResult send(NodeAddress to, String toName, List<byte[]> messages, boolean crc, Metric kind);

  /** Starts a push/pull; {@link Protocol#onStreamEnded} follows. */
  void startPushPull(long streamId, NodeAddress peer, String peerName);

  /**
   * Starts a rejoin round; {@link Protocol#onStreamEnded} follows.
   *
   * @param lost a lost member to try besides the seeds, which the driver resolves and picks; null
   *     for none
   */
  void startRejoin(long streamId, @Nullable NodeAddress lost, String lostName);

  /** Starts a stream ping; {@link Protocol#onStreamEnded} follows. */
  void startStreamPing(long streamId, NodeAddress peer, String peerName, Ping ping, long deadline);

  /**
   * Starts a stream ping that asks the peer to keep the stream open; {@link Protocol#onStreamEnded}
   * follows, with {@code SUCCESS} if the peer answers but does not know that request.
   *
   * @return an action that closes the stream before its deadline
   */
  Runnable openStandingStream(
      long streamId, NodeAddress peer, String peerName, Ping ping, long deadline);

  /** A probe got no direct ack in time. The cause may be that this node has lost its address. */
  default void ackMissed() {}

  /** Whether the application wants to know of every successful probe. */
  default boolean hasPingDelegate() {
    return true;
  }

  /** Something the application wants to know; delivered in this order. */
  void event(MemberEvent event);

  /** Raises a counter. */
  void count(Metric metric, long delta);

  /** Sets a gauge. */
  void gauge(Metric metric, long value);

  /** A duration in nanoseconds, or a sampled value. */
  void sample(Metric metric, long value);

  /** Whether somebody wants to be told how probes go. */
  default boolean tracesProbes() {
    return false;
  }

  /** A probe is over; only if {@link #tracesProbes()}. */
  default void probed(ProbeTrace trace) {}

  /** A line for the log of an area. */
  void log(LogEvent event);
}
