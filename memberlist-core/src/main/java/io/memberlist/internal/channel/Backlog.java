package io.memberlist.internal.channel;

import io.memberlist.metrics.Metric;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits the total size and the age of the chunks (batches of messages) that a sender keeps. The
 * oldest are dropped first; they are the ones that slow or unreachable members have not confirmed.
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

  private final long limit;
  private final DropListener listener;
  private final Set<Chunk> chunks = new LinkedHashSet<>();
  private final ArrayDeque<Chunk> history = new ArrayDeque<>();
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
      chunks.add(chunk);
      bytes += chunk.cost();
    }
  }

  private void discardIfUnused(Chunk chunk) {
    if (chunk.links == 0 && !chunk.inHistory) {
      chunks.remove(chunk);
      bytes -= chunk.cost();
    }
  }

  /** Drops the oldest message batches until the backlog is within its limits on size and age. */
  void trim(long now) {
    while (historyBytes > limit / 4) {
      forgetOldest();
    }
    while (bytes > limit) {
      dropOldest(Metric.CHANNEL_DROPPED_FULL);
    }
    while (nextExpiry() <= now) {
      dropOldest(Metric.CHANNEL_DROPPED_EXPIRED);
    }
  }

  long nextExpiry() {
    return chunks.isEmpty() ? Long.MAX_VALUE : chunks.iterator().next().sentAt + MAX_AGE_NANOS;
  }

  private void forgetOldest() {
    var chunk = history.remove();
    historyBytes -= chunk.cost();
    chunk.inHistory = false;
    chunk.channelBuffer.forgot(chunk);
    discardIfUnused(chunk);
  }

  /**
   * Drops the oldest message batch from every receiver's send queue (link), and from the broadcasts
   * that are kept for replay. Each queue is ordered by age, so only its head has to be checked.
   */
  private void dropOldest(Metric reason) {
    var chunk = chunks.iterator().next();
    if (chunk.inHistory) {
      forgetOldest();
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
