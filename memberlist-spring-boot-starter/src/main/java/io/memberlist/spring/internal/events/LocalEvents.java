package io.memberlist.spring.internal.events;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.internal.DefaultBacklog;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues this instance's events for its own listeners, which get the original objects. If the
 * listeners fall too far behind, the oldest events are dropped and the listeners are told.
 */
final class LocalEvents {

  private static final long MOST_BYTES = DefaultBacklog.bytes();

  /** Above this queue size, {@code awaitRoom} blocks until the queue is down to half this size. */
  private static final long ROOM_BYTES = Math.min(512 << 10, MOST_BYTES / 4);

  /** The approximate heap usage of a queued event, in addition to its encoded size. */
  private static final int OVERHEAD_BYTES = 128;

  /** After this many local events, or {@link #BATCH_NANOS}, other members' events get a turn. */
  private static final int BATCH = 256;

  private static final long BATCH_NANOS = 100_000_000;

  private record Entry(
      Object event, UUID id, long at, Runners receivers, byte[] trace, int bytes, long queuedAt) {}

  private final Supplier<String> name;
  private final Channel channel;
  private final MissedNotices notices;
  private final EventListeners listeners;
  private final EventLosses losses;
  private final Queue<Entry> waiting = new ArrayDeque<>();
  private long bytes;
  private boolean scheduled;
  private boolean gap;
  private @Nullable CompletableFuture<@Nullable Void> room;

  /**
   * Creates an empty queue.
   *
   * @param name the name of the local node
   * @param channel runs the deliveries, serialized with the events that it receives
   */
  LocalEvents(
      Supplier<String> name,
      Channel channel,
      EventListeners listeners,
      MissedNotices notices,
      EventLosses losses) {
    this.name = name;
    this.channel = channel;
    this.notices = notices;
    this.listeners = listeners;
    this.losses = losses;
  }

  void add(Object event, EventMessage message, int encodedBytes) {
    var entry =
        new Entry(
            event,
            message.id(),
            message.at(),
            message.receivers(),
            message.trace(),
            encodedBytes + OVERHEAD_BYTES,
            channel.nanoTime());
    if (enqueue(entry)) {
      // Not under the lock: the worker often runs at once, and would block on it.
      channel.execute(this::deliverBatch);
    }
  }

  /** Queues an event, and returns whether the caller has to schedule its delivery. */
  private synchronized boolean enqueue(Entry entry) {
    waiting.add(entry);
    bytes += entry.bytes;
    while (bytes > MOST_BYTES && waiting.size() > 1) {
      bytes -= waiting.remove().bytes;
      gap = true;
      losses.lost(
          Outcome.DROPPED,
          1,
          "The listeners of {} are {} MiB behind its own cluster events, so the oldest are dropped."
              + " Make them faster, or let a bulk publisher wait with"
              + " ClusterEventPublisher.awaitRoom",
          name.get(),
          MOST_BYTES >> 20);
    }
    boolean idle = !scheduled;
    scheduled = true;
    return idle;
  }

  /** Returns a future that completes when the listeners catch up, or null if the queue is short. */
  synchronized @Nullable CompletableFuture<?> whenRoom() {
    if (bytes <= ROOM_BYTES) {
      return null;
    }
    if (room == null) {
      room = new CompletableFuture<>();
    }
    return room;
  }

  private void announceRoom() {
    if (room != null && bytes <= ROOM_BYTES / 2) {
      room.complete(null);
      room = null;
    }
  }

  synchronized Channel.Pending pending() {
    var oldest = waiting.peek();
    long waited = oldest == null ? 0 : Math.max(0, channel.nanoTime() - oldest.queuedAt);
    return new Channel.Pending(waiting.size(), Duration.ofNanos(waited));
  }

  /**
   * Schedules delivery if events are waiting. Call it after a restart too, since a stopping node
   * drops its tasks.
   */
  synchronized void resume() {
    scheduled = !waiting.isEmpty();
    if (scheduled) {
      channel.execute(this::deliverBatch);
    }
  }

  private void deliverBatch() {
    try {
      int delivered = 0;
      long start = channel.nanoTime();
      while (delivered < BATCH && channel.nanoTime() - start < BATCH_NANOS && deliverNext()) {
        delivered++;
      }
    } finally {
      resume();
    }
  }

  /**
   * Delivers waiting events until the {@link System#nanoTime} deadline. Call it only from a task or
   * callback of the channel.
   */
  void deliverUntil(long end) {
    boolean more = true;
    while (more && end - System.nanoTime() > 0) {
      more = deliverNext();
    }
  }

  /** Delivers the oldest event, and returns false if there is none. */
  private boolean deliverNext() {
    boolean missed;
    @Nullable Entry entry;
    synchronized (this) {
      missed = gap;
      gap = false;
      entry = waiting.poll();
      bytes -= entry == null ? 0 : entry.bytes;
      announceRoom();
    }
    if (missed) {
      notices.dropped(name.get());
    }
    if (entry != null) {
      var at = Instant.ofEpochMilli(entry.at);
      var received =
          new ReceivedClusterEvent<>(entry.event, name.get(), entry.id.toString(), at, true);
      listeners.deliver(received, entry.receivers, entry.trace);
    }
    return entry != null;
  }

  synchronized void close() {
    if (!waiting.isEmpty()) {
      losses.lost(
          Outcome.DROPPED,
          waiting.size(),
          "{} stopped before its listeners had got {} of its own cluster events",
          name.get(),
          waiting.size());
    }
    waiting.clear();
    bytes = 0;
    announceRoom();
  }
}
