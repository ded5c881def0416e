package io.memberlist;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Observes the individual messages of a running node, for visualization and tracing. Register it
 * with {@link Memberlist#observe(TrafficObserver)}. A notification does not imply that the node
 * acts on the message.
 *
 * <p>Called on the threads that send, receive and probe, possibly concurrently, so it must be quick
 * and not block. An observer that throws is not called again.
 */
public interface TrafficObserver {

  /** The purpose of a packet or stream. A packet is classified by its first message. */
  enum Kind {
    /** Checks whether a member is alive. */
    PING,
    /** Asks a member to ping another one. */
    INDIRECT_PING,
    /** Answers a ping. */
    ACK,
    /** Says that another member has not answered so far. */
    NACK,
    /** Membership updates, along with application broadcasts. */
    GOSSIP,
    /** A full member list, sent over a stream. */
    EXCHANGE,
    /** An application message. */
    APPLICATION
  }

  /**
   * Called when a packet or stream request has been handed to the operating system. The response on
   * a stream is treated as part of its request.
   *
   * @param peer name of the recipient; null if unknown
   * @param to its address
   * @param bytes the size on the wire, excluding a stream's label
   */
  default void sent(Kind kind, @Nullable String peer, InetSocketAddress to, int bytes) {}

  /**
   * Called when a readable packet or stream request arrives.
   *
   * @param peer name reported by the sender; null if the message has none
   * @param from address it came from; its port is not the peer's if it came over a stream
   * @param bytes the packet size, or for a stream the size as far as known; at least 0
   */
  default void received(Kind kind, @Nullable String peer, InetSocketAddress from, int bytes) {}

  /** Called when a probe by the local node ends, before any resulting suspicion is reported. */
  default void probed(ProbeTrace trace) {}
}
