package io.memberlist.internal.core;

import io.memberlist.Node;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.NodeAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls out of the protocol that need an immediate answer, most of them from the application's
 * delegates.
 */
public interface Hooks {

  /** Whether the alive delegate, if there is one, admits the node. */
  boolean admits(Node candidate);

  /** Whether there is an alive delegate at all. */
  boolean hasAliveDelegate();

  /** Whether the allow list, if there is one, has the address. */
  boolean addressAllowed(NodeAddress address);

  /**
   * Whether the address leads to this node, although it may not be the one that is announced. It
   * may ask the operating system, so it is only for conflicts.
   */
  boolean isOwnAddress(NodeAddress address);

  /** Returns the application's broadcasts for one packet, without their type byte. */
  List<byte[]> userBroadcasts(int overhead, int limit);

  /**
   * Whether {@link #userBroadcasts} may have something now. False only if that is certain, so that
   * the gossip timer can rest; a delegate that cannot tell answers true.
   */
  boolean mayHaveUserBroadcasts();

  /** Whether a rejoin round may find a seed to contact. False only if that is certain. */
  boolean mayHaveSeeds();

  /**
   * Returns by how many nanoseconds this node reads its packets late, if more of them would only
   * make that worse, and otherwise 0.
   */
  long overloadLateness();

  /** Returns the payload for an ack, or null without a ping delegate. */
  byte @Nullable [] ackPayload();

  /**
   * Returns the bytes that label, encryption and, if {@code crc} is set, the checksum add to a
   * packet.
   */
  int layerOverhead(boolean crc);

  /**
   * Reads the monotonic clock, only to measure how long something took. Decisions use the {@code
   * now} of each input.
   */
  long nanoTime();

  /**
   * Returns an equal instance that other member tables may hold too, which saves memory when many
   * nodes share a process.
   */
  default NodeInfo intern(NodeInfo announced) {
    return announced;
  }

  /**
   * Returns an equal rumour that other nodes' queues may hold too, which saves memory in a
   * simulation.
   */
  default NamedBroadcast intern(NamedBroadcast rumour) {
    return rumour;
  }

  /** Converts a reading of the monotonic clock to wall-clock time. */
  Instant instant(long nanos);
}
