package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.metrics.Metric;
import java.time.Duration;

/** Lets a publisher wait for the slowest receiver, and warns if it publishes too fast. */
final class Backpressure {

  /**
   * The number of unconfirmed bytes above which {@link #awaitRoom} waits, unless an eighth of the
   * node's backlog limit is less. It is small because unconfirmed events expire after a minute, and
   * a busy receiver may have to handle this much before it confirms more. That is about 3,000 small
   * events in a minute, or 20 ms for each.
   */
  private static final int ROOM_BYTES = 256 * 1024;

  private final Memberlist node;
  private final Channel channel;
  private final LocalEvents local;
  private final EventLosses losses;
  private long uncheckedBytes;

  /**
   * The node's count of dropped messages at the previous check in {@link #sent}, or the maximum
   * value if the backlog was small then.
   */
  private long dropped = Long.MAX_VALUE;

  Backpressure(Memberlist node, Channel channel, LocalEvents local, EventLosses losses) {
    this.node = node;
    this.channel = channel;
    this.local = local;
    this.losses = losses;
  }

  /**
   * Waits until the channel's backlog and the local listeners' queue are both small. Returns false
   * if the timeout passes first or the node is not running.
   */
  boolean awaitRoom(Duration timeout) {
    if (!channel.isRunning()) {
      return false;
    }
    boolean mayWait = timeout.isPositive();
    var left = timeout;
    if (channel.backlog() > Math.min(ROOM_BYTES, node.config().channelBacklogBytes() / 8)) {
      long start = channel.nanoTime();
      if (!mayWait || !channel.flush(timeout)) {
        return false;
      }
      left = timeout.minusNanos(Math.max(0, channel.nanoTime() - start));
    }
    var room = local.whenRoom();
    return room == null || (mayWait && channel.await(room, left));
  }

  /** Records a sent event, and warns if the backlog is dropping messages. Not thread-safe. */
  void sent(int bytes) {
    int limit = node.config().channelBacklogBytes();
    uncheckedBytes += bytes;
    if (uncheckedBytes < limit / 32) {
      return;
    }
    uncheckedBytes = 0;
    if (channel.backlog() <= limit / 8) {
      dropped = Long.MAX_VALUE;
      return;
    }
    long before = dropped;
    var statistics = node.statistics();
    dropped =
        statistics.get(Metric.CHANNEL_DROPPED_FULL)
            + statistics.get(Metric.CHANNEL_DROPPED_EXPIRED);
    if (dropped > before) {
      losses.warn(
          "{} publishes cluster events faster than another instance takes them, so the oldest are"
              + " dropped. Let a bulk publisher wait with ClusterEventPublisher.awaitRoom",
          node.config().name());
    }
  }
}
