package io.memberlist.spring.internal.events;

import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Queues the events that an application publishes before its node has started, and later ones until
 * {@link #release} is called. If they exceed the node's backlog size, the oldest are dropped.
 */
final class EarlyEvents {

  /** The approximate heap usage of a queued event, in addition to its encoded size. */
  private static final int OVERHEAD_BYTES = 128;

  private record Entry(Runnable send, int bytes) {}

  private final IntSupplier limit;
  private final EventLosses losses;
  private final Runnable tellOfDrops;
  private final Queue<Entry> waiting = new ArrayDeque<>();
  private CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);
  private long bytes;
  private boolean dropped;

  /**
   * Creates an empty queue, which must be used only under the {@link EventChannel}'s lock.
   *
   * @param tellOfDrops tells all receivers that they have missed events
   */
  EarlyEvents(IntSupplier limit, EventLosses losses, Runnable tellOfDrops) {
    this.limit = limit;
    this.losses = losses;
    this.tellOfDrops = tellOfDrops;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void add(Runnable send, int encodedBytes) {
    if (waiting.isEmpty()) {
      released = new CompletableFuture<>();
    }
    waiting.add(new Entry(send, encodedBytes + OVERHEAD_BYTES));
    bytes += encodedBytes + OVERHEAD_BYTES;
    while (bytes > limit.getAsInt() && waiting.size() > 1) {
      bytes -= waiting.remove().bytes;
      dropped = true;
      losses.lost(
          Outcome.DROPPED,
          1,
          "More than {} bytes of cluster events wait for this instance to join the cluster, so the"
              + " oldest are dropped. Publish them from an ApplicationRunner, or raise"
              + " memberlist.channels.backlog-bytes",
          Integer.toString(limit.getAsInt()));
    }
  }

  /**
   * Returns a completed future if the queue is short, or else one that {@link #release} completes.
   */
  CompletableFuture<?> whenRoom() {
    return bytes <= limit.getAsInt() / 8 ? CompletableFuture.completedFuture(true) : released;
  }

  /** Sends the events in order, or reports them as lost if the node is not running. */
  void release() {
    try {
      if (dropped) {
        tellOfDrops.run();
      }
      for (; !waiting.isEmpty(); waiting.remove()) {
        waiting.element().send.run();
      }
    } catch (IllegalStateException _) {
      losses.lost(
          Outcome.UNSENT,
          waiting.size(),
          "{} cluster events that were published during the start were not sent, because the start"
              + " has failed or the node has been stopped",
          Integer.toString(waiting.size()));
    } finally {
      waiting.clear();
      bytes = 0;
      dropped = false;
      released.complete(true);
    }
  }
}
