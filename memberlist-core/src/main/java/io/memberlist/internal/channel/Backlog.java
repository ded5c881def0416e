package io.memberlist.internal.channel;

import static java.util.Objects.requireNonNull;

import io.memberlist.metrics.Metric;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total size and the age of the chunks (batches of messages) that a sender keeps. The
 * oldest are dropped first; they are the ones that slow or unreachable members have not confirmed.
 * A channel that takes little room is spared, so that a flood on another costs it no message.
 *
 * <p>Recent broadcasts stay in a <em>history</em> even when they are confirmed. They are replayed
 * to members that had already joined, but that the sender discovers only later.
 */
final class Backlog {

  /** The name of the size limit's setting, for log and exception messages. */
  static final String SETTING =
      "memberlist.channels.backlog-bytes (without Spring Boot, channels.backlogBytes)";

  static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /**
   * The estimated memory of one entry in a receiver's queue of message batches. It allows for the
   * queue's array being half empty.
   */
  private static final int REFERENCE_BYTES = 8;

  /**
   * Is notified when a batch of messages (chunk) is dropped from a peer's send queue (link) before
   * the peer has acknowledged it.
   */
  @FunctionalInterface
  interface DropListener {
    void dropped(Link link, Chunk chunk, Metric reason);
  }

  /** The chunks of one channel, oldest first. */
  private static final class Share {
    final Set<Chunk> chunks = new LinkedHashSet<>();
    long bytes;
  }

  private final long limit;
  private final DropListener listener;
  private final Map<ChannelBuffer, Share> shares = new LinkedHashMap<>();
  private final Set<Chunk> history = new LinkedHashSet<>();
  private long bytes;
  private long historyBytes;
  private long unconfirmedBytes;
  private long lastNumber;

  Backlog(long limit, DropListener listener) {
    this.limit = limit;
    this.listener = listener;
  }

  /**
   * Returns the maximum message size. It is well below the backlog's limit, so that a message is
   * never dropped because of its own size alone.
   */
  static int maxMessageBytes(int limit) {
    return limit / 4 * 3;
  }

  long nextNumber() {
    return ++lastNumber;
  }

  long lastNumber() {
    return lastNumber;
  }

  long unconfirmedBytes() {
    return unconfirmedBytes;
  }

  Iterable<Chunk> history() {
    return history;
  }

  /** Accounts for a batch of messages having been added to one more receiver's send queue. */
  void retain(Chunk chunk) {
    keep(chunk);
    bytes += REFERENCE_BYTES;
    if (chunk.links++ == 0) {
      unconfirmedBytes += chunk.bytes.length;
    }
  }

  void release(Chunk chunk) {
    bytes -= REFERENCE_BYTES;
    if (--chunk.links == 0) {
      unconfirmedBytes -= chunk.bytes.length;
      discardIfUnused(chunk);
    }
  }

  void addToHistory(Chunk chunk) {
    keep(chunk);
    chunk.inHistory = true;
    history.add(chunk);
    historyBytes += chunk.cost();
  }

  private void keep(Chunk chunk) {
    if (chunk.links == 0 && !chunk.inHistory) {
      var share = shareOf(chunk);
      share.chunks.add(chunk);
      share.bytes += chunk.cost();
      bytes += chunk.cost();
    }
  }

  private void discardIfUnused(Chunk chunk) {
    if (chunk.links == 0 && !chunk.inHistory) {
      var share = shareOf(chunk);
      share.chunks.remove(chunk);
      share.bytes -= chunk.cost();
      bytes -= chunk.cost();
    }
  }

  private Share shareOf(Chunk chunk) {
    return shares.computeIfAbsent(chunk.channelBuffer, channel -> new Share());
  }

  /** Drops the oldest message batches until the backlog is within its limits on size and age. */
  void trim(long now) {
    while (historyBytes > limit / 4) {
      forget(history.iterator().next());
    }
    while (bytes > limit) {
      // The spared channels together leave room for the largest message.
      var chunk = oldestAbove(limit / 4 / shares.size());
      drop(chunk != null ? chunk : requireNonNull(oldestAbove(0)), Metric.CHANNEL_DROPPED_FULL);
    }
    while (nextExpiry() <= now) {
      drop(requireNonNull(oldestAbove(0)), Metric.CHANNEL_DROPPED_EXPIRED);
    }
  }

  long nextExpiry() {
    var chunk = oldestAbove(0);
    return chunk == null ? Long.MAX_VALUE : chunk.sentAt + MAX_AGE_NANOS;
  }

  /** Returns the oldest chunk of the channels that keep more than that many bytes. */
  private @Nullable Chunk oldestAbove(long shareBytes) {
    Chunk oldest = null;
    for (var share : shares.values()) {
      if (share.bytes > shareBytes) {
        var chunk = share.chunks.iterator().next();
        oldest = oldest == null || chunk.number < oldest.number ? chunk : oldest;
      }
    }
    return oldest;
  }

  private void forget(Chunk chunk) {
    history.remove(chunk);
    historyBytes -= chunk.cost();
    chunk.inHistory = false;
    chunk.channelBuffer.forgot(chunk);
    discardIfUnused(chunk);
  }

  /**
   * Drops a channel's oldest message batch from every receiver's send queue (link), and from the
   * broadcasts that are kept for replay. Each queue is ordered by age, so only its head has to be
   * checked.
   */
  private void drop(Chunk chunk, Metric reason) {
    if (chunk.inHistory) {
      forget(chunk);
    }
    for (var links = chunk.possibleHolders().iterator(); chunk.links > 0; ) {
      var link = links.next();
      if (link.oldest() == chunk) {
        link.dropOldest();
        listener.dropped(link, chunk, reason);
      }
    }
  }
}
