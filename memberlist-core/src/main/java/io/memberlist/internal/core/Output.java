package io.memberlist.internal.core;

import io.memberlist.ProbeTrace;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the protocol asks of the node around it. They are called synchronously, and must
 * not call back into the protocol.
 */
public interface Output {

  /** The result of sending a packet. */
  enum SendResult {
    /** The packet is on its way, or was dropped because the node is shutting down. */
    SENT,
    /** The network refused the packet. It counts as lost, and the probe goes on. */
    REMOTE_FAILURE,
    /** This node could not send the packet, which is not held against the peer. */
    LOCAL_FAILURE
  }

  /** The result of a stream that the protocol has started. */
  enum StreamResult {
    /** The push/pull completed, or the stream ping was answered. */
    SUCCESS,
    FAILURE,
    /** The connection was refused, because nobody listens there or a firewall says so. */
    REFUSED,
    /** The peer promised to keep a standing connection open, and then it was closed in order. */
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

  /** Joins the peer if it lists this node as a member. */
  default void rejoinIfListedBy(NodeAddress peer) {}

  /** Starts a stream ping; {@link Protocol#onStreamEnded} follows. */
  void startStreamPing(long streamId, NodeAddress peer, String peerName, Ping ping, long deadline);

  /**
   * Starts a stream ping that asks the peer to keep the stream open; {@link Protocol#onStreamEnded}
   * follows, with {@code SUCCESS} if the peer answers but does not know that request.
   *
   * @return an action that closes the stream before its deadline
   */
  Runnable openStandingConnection(
      long streamId, NodeAddress peer, String peerName, Ping ping, long deadline);

  /** A probe got no direct ack in time. The cause may be that this node has lost its address. */
  default void ackMissed() {}

  /** A regular probe has been answered, while this node is a member itself. */
  default void probeAnswered() {}

  /** A ping has arrived in a packet. */
  default void pinged(Ping ping) {}

  /** Members keep listing another node under this node's name, and that node has answered. */
  default void nameTaken(NodeAddress holder) {}

  /** This node has been paused, or has been accused by members that could not reach it. */
  default void outOfTouch() {}

  /** This node hears another one again, after it has heard none of several for so long. */
  default void backInTouch(long silentNanos) {}

  /** Whether the application wants to know of every successful probe. */
  default boolean hasPingDelegate() {
    return true;
  }

  /** Queues an event for the application. Events are delivered in this order. */
  void event(MemberEvent event);

  /** Raises a counter. */
  void count(Metric metric, long delta);

  /** Sets a gauge. */
  void gauge(Metric metric, long value);

  /** Records a duration in nanoseconds, or another sampled value. */
  void sample(Metric metric, long value);

  /** Whether an observer wants the traces of probes. */
  default boolean tracesProbes() {
    return false;
  }

  /** Reports a finished probe. It is called only while an observer wants that. */
  default void probed(ProbeTrace trace) {}

  /** Writes a log line. */
  void log(LogEvent event);
}
