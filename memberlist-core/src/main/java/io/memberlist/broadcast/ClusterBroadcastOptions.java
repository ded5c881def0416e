package io.memberlist.broadcast;

import java.time.Duration;

/**
 * The limits of a {@link ClusterBroadcast}.
 *
 * @param retransmitMult how many times each member forwards a message, per digit of the cluster
 *     size; at least 1
 * @param maxGossipBytes the largest message sent by gossip. One that fits into no packet goes over
 *     streams all the same. While many membership updates are queued, only a quarter of each packet
 *     is available for messages
 * @param maxBytes the largest message allowed, at least {@code maxGossipBytes}
 * @param window how long a message is remembered after it was last seen; more than 0, and longer
 *     than a message circulates
 * @param maxRemembered the maximum number of messages remembered, at least 1
 */
public record ClusterBroadcastOptions(
    int retransmitMult, int maxGossipBytes, int maxBytes, Duration window, int maxRemembered) {

  /**
   * The defaults: 8, 1 KiB, 1 MiB, 5 minutes and 100,000 messages. The multiplier is twice that of
   * membership gossip because no state exchange repairs a missed message. At 30% packet loss, one
   * of 100 members misses a message in 1% of cases with 4, and in none of 1,000 with 8.
   */
  public static final ClusterBroadcastOptions DEFAULT =
      new ClusterBroadcastOptions(8, 1024, 1024 * 1024, Duration.ofMinutes(5), 100_000);

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a limit is invalid; the message names it
   */
  public ClusterBroadcastOptions {
    atLeast("retransmitMult", retransmitMult, 1);
    atLeast("maxGossipBytes", maxGossipBytes, 0);
    atLeast("maxBytes", maxBytes, maxGossipBytes);
    atLeast("maxRemembered", maxRemembered, 1);
    if (!window.isPositive()) {
      throw new IllegalArgumentException("window must be greater than 0, not " + window);
    }
  }

  private static void atLeast(String name, int value, int least) {
    if (value < least) {
      throw new IllegalArgumentException(name + " must be at least " + least + ", not " + value);
    }
  }

  /** Returns a copy with {@link #retransmitMult()} changed. */
  public ClusterBroadcastOptions withRetransmitMult(int value) {
    return new ClusterBroadcastOptions(value, maxGossipBytes, maxBytes, window, maxRemembered);
  }

  /** Returns a copy with {@link #maxGossipBytes()} changed. */
  public ClusterBroadcastOptions withMaxGossipBytes(int value) {
    return new ClusterBroadcastOptions(retransmitMult, value, maxBytes, window, maxRemembered);
  }

  /** Returns a copy with {@link #maxBytes()} changed. */
  public ClusterBroadcastOptions withMaxBytes(int value) {
    return new ClusterBroadcastOptions(
        retransmitMult, maxGossipBytes, value, window, maxRemembered);
  }

  /** Returns a copy with {@link #window()} changed. */
  public ClusterBroadcastOptions withWindow(Duration value) {
    return new ClusterBroadcastOptions(
        retransmitMult, maxGossipBytes, maxBytes, value, maxRemembered);
  }

  /** Returns a copy with {@link #maxRemembered()} changed. */
  public ClusterBroadcastOptions withMaxRemembered(int value) {
    return new ClusterBroadcastOptions(retransmitMult, maxGossipBytes, maxBytes, window, value);
  }
}
