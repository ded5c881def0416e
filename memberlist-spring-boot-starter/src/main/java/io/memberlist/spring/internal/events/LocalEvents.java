package io.memberlist.spring.internal.events;

import io.memberlist.channel.Gap;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's own events on their way to its own listeners, which get the original objects.
 * If the listeners fall too far behind, the oldest events are dropped and the listeners are told.
 */
final class LocalEvents {

  private static final long MOST_BYTES = 32 << 20;

  /** What an event and its entry take on the heap beyond its encoded size, roughly. */
  private static final int OVERHEAD_BYTES = 128;

  /** After so many events, those of other members get their turn. */
  private static final int BATCH = 256;

  private record Entry(Object event, UUID id, long at, int bytes) {}

  private final Supplier<String> name;
  private final Executor lane;
  private final EventListeners listeners;
  private final EventLosses losses;
  private final Queue<Entry> waiting = new ArrayDeque<>();
  private long bytes;
  private boolean scheduled;
  private boolean gap;

  /**
   * Creates an empty queue.
   *
   * @param name the name of the local node
   * @param lane runs tasks in turn with the events of other members
   */
  LocalEvents(Supplier<String> name, Executor lane, EventListeners listeners, EventLosses losses) {
    this.name = name;
    this.lane = lane;
    this.listeners = listeners;
    this.losses = losses;
  }

  synchronized void add(Object event, UUID id, long at, int encodedBytes) {
    var entry = new Entry(event, id, at, encodedBytes + OVERHEAD_BYTES);
    waiting.add(entry);
    bytes += entry.bytes;
    while (bytes > MOST_BYTES) {
      bytes -= waiting.remove().bytes;
      gap = true;
      losses.lost(
          Outcome.DROPPED,
          1,
          "The listeners of {} are 32 MiB behind its own cluster events, so the oldest are dropped."
              + " Publish more slowly, or make the listeners faster",
          name.get());
    }
    if (!scheduled) {
      resume();
    }
  }

  /** Schedules the delivery anew, since a node that stops forgets its tasks. */
  synchronized void resume() {
    scheduled = !waiting.isEmpty();
    if (scheduled) {
      lane.execute(this::deliverBatch);
    }
  }

  private void deliverBatch() {
    try {
      int delivered = 0;
      while (delivered < BATCH && deliverNext()) {
        delivered++;
      }
    } finally {
      resume();
    }
  }

  /** Delivers the waiting events, up to a time of {@link System#nanoTime}. Call it on the lane. */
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
    }
    if (missed) {
      listeners.missed(name.get(), Gap.Cause.DROPPED);
    }
    if (entry != null) {
      listeners.deliver(entry.event, name.get(), entry.id.toString(), entry.at, true);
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
  }
}
