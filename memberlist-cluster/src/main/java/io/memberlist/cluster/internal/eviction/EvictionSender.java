package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.eviction.CacheMessage.Evict;
import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import io.memberlist.cluster.internal.eviction.CacheMessage.Reloads;
import io.memberlist.internal.UntrustedText;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers and sends the evictions of this instance. It keeps them while the node is not running,
 * because an application changes data before its node starts and while it restarts. Thread-safe.
 */
public final class EvictionSender {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final WaitingEvictions waiting = new WaitingEvictions();
  private final Map<String, Long> overflows = new HashMap<>();
  private @Nullable Channel channel;
  private Audience receivers = message -> {};
  private long run;
  private long number;
  private @Nullable Id last;
  private long lastSentAt;
  private boolean closed;

  /**
   * Creates a sender, which buffers evictions until it is connected to an {@link EvictionChannel}.
   */
  public EvictionSender() {}

  synchronized void connect(Channel channel, Audience receivers) {
    this.receivers = receivers;
    this.channel = channel;
  }

  /**
   * Restarts the numbering: the next eviction gets number 1 and a new random sequence ID. If
   * numbers continued across a restart of this node, a receiver could mistake a higher number for
   * proof that it had missed no eviction from before the restart.
   */
  synchronized void endRun() {
    number = 0;
  }

  /** Sends an eviction to the other members, without blocking. */
  public void send(Eviction eviction) {
    sendOrKeep(eviction.put() == null ? eviction : eviction.sparing(eviction.digest()));
  }

  /** Tells the other members that a cache reloads. Once the node starts, all count as newcomers. */
  public synchronized void tell(Reloading cache) {
    try {
      receivers.send(new Reloads(cache).encode());
    } catch (IllegalStateException _) {
      // The node is not running.
    }
  }

  private synchronized void sendOrKeep(Eviction eviction) {
    if (!trySend(eviction)) {
      keep(eviction);
    } else if (eviction.overflow()) {
      overflows.merge(eviction.cache(), 1L, Long::sum);
      log.warn(
          "More than {} evictions from cache '{}' have waited for a transaction to end or for the"
              + " node to start, so the other members clear that cache instead",
          WaitingEvictions.MOST_KEYS,
          UntrustedText.escape(eviction.cache()));
    }
  }

  /**
   * Returns the ID and age of the last eviction sent, or null if none has been sent or this node is
   * not running. The result is attached to an outgoing application event, so that receivers can
   * apply that eviction before they deliver the event.
   */
  synchronized @Nullable Mark mark(boolean ownOnly) {
    if (channel == null || !channel.isRunning()) {
      return null;
    }
    // Send the evictions buffered while this node was not running, so that the result covers them
    // too. flush() sends them after the node starts, but may not have been called yet.
    sendWaiting();
    return last == null
        ? null
        : new Mark(last, Math.max(0, channel.nanoTime() - lastSentAt), ownOnly);
  }

  private void sendWaiting() {
    if (!waiting.caches().isEmpty()) {
      waiting.take().forEach(this::sendOrKeep);
    }
  }

  /** Sends the evictions that were buffered while the node was not running. */
  synchronized void flush() {
    // The node's clock is reset when the node starts, so the old timestamp is invalid.
    lastSentAt = channel == null ? 0 : channel.nanoTime();
    sendWaiting();
  }

  /** Returns how often a clear of the cache was sent because too many of its keys were waiting. */
  public synchronized long overflows(String cache) {
    return overflows.getOrDefault(cache, 0L);
  }

  /** Forgets the count of a cache that has been removed. */
  public synchronized void forget(String cache) {
    overflows.remove(cache);
  }

  /**
   * Logs a warning for each cache with buffered evictions, which will now never be sent. Evictions
   * that are buffered later also cause a warning, once per cache.
   */
  public synchronized void close() {
    closed = true;
    waiting.caches().forEach(EvictionSender::warnOfLoss);
  }

  private static void warnOfLoss(String cache) {
    log.warn(
        "Evictions from cache '{}' were not sent, because the node was not running and the"
            + " application has ended; other members may keep stale entries. If a background task"
            + " made them, run it on an executor that is a bean and awaits its tasks",
        cache);
  }

  private boolean trySend(Eviction eviction) {
    if (channel == null || !channel.isRunning()) {
      return false;
    }
    try {
      if (number == 0) {
        run = channel.random().nextLong();
      }
      var id = new Id(run, ++number);
      receivers.send(new Evict(id, eviction).encode());
      last = id;
      lastSentAt = channel.nanoTime();
      return true;
    } catch (IllegalStateException _) {
      return false;
    }
  }

  private void keep(Eviction eviction) {
    if (closed && !waiting.caches().contains(eviction.cache())) {
      warnOfLoss(eviction.cache());
    }
    waiting.add(eviction);
  }
}
