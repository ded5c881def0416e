package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Holds an event back until the evictions that its sender made before it have been applied here.
 * Each sender has a queue of its own, so its events keep their order and delay no others.
 *
 * <p>Only {@link #mark} and {@link #pending} may be called out of turn with the events' channel.
 */
public final class EventGate {

  /** Counts from the arrival of each event, so that waits do not add up. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /** What a held event takes on the heap beyond its encoded size, roughly. */
  private static final int OVERHEAD_BYTES = 256;

  private record Held(
      String sender, @Nullable Mark mark, long arrivedAt, int bytes, Runnable delivery) {}

  private final Channel events;
  private final EvictionChannel evictions;

  /** Beyond this the handler itself waits, so that further events stay with their senders. */
  private final long mostBytes;

  private final Map<String, Queue<Held>> held = new LinkedHashMap<>();
  private long bytes;
  private boolean stopping;
  private @Nullable Long nextArrivedAt;
  private Channel.@Nullable Timer timer;
  private @Nullable CompletableFuture<?> awaited;

  EventGate(Channel events, EvictionChannel evictions, long mostBytes) {
    this.events = events;
    this.evictions = evictions;
    this.mostBytes = mostBytes;
  }

  /** Returns what an event that is sent now has to carry; empty before the first eviction. */
  public byte[] mark() {
    var mark = evictions.mark();
    return mark == null ? new byte[0] : mark.encode();
  }

  /**
   * Delivers a message of the channel, now or later. Every message must pass here.
   *
   * @param mark what {@link #mark} has returned to the sender; empty if nothing is to be awaited
   */
  public void add(String sender, byte[] mark, int size, Runnable delivery) {
    long arrivedAt = nextArrivedAt == null ? events.nanoTime() : nextArrivedAt;
    nextArrivedAt = null;
    add(new Held(sender, Mark.decode(mark), arrivedAt, size + OVERHEAD_BYTES, delivery));
  }

  /** Runs a task in turn with a sender's events. */
  public void addTask(String sender, Runnable task) {
    add(new Held(sender, null, events.nanoTime(), OVERHEAD_BYTES, task));
  }

  private void add(Held event) {
    boolean first = !held.containsKey(event.sender);
    try {
      if (first && isInOrder(event)) {
        event.delivery.run();
        return;
      }
      synchronized (this) {
        held.computeIfAbsent(event.sender, unused -> new ArrayDeque<>()).add(event);
      }
      bytes += event.bytes;
      if (first || stopping || bytes > mostBytes) {
        release();
      }
    } finally {
      noteNextArrival();
    }
  }

  /** Waits for all held events, and for later ones as they come, because timers end with a node. */
  public void stopping() {
    stopping = true;
    release();
  }

  /** Delivers all held events at once. */
  public void flush() {
    while (!held.isEmpty()) {
      deliver(oldest());
    }
  }

  /** Delivers what the node's previous start has left, whose times mean nothing any more. */
  public void restarted() {
    stopping = false;
    nextArrivedAt = null;
    flush();
  }

  /** Returns the events that are held. */
  public synchronized Channel.Pending pending() {
    if (held.isEmpty()) {
      return Channel.Pending.NONE;
    }
    var waited = Duration.ofNanos(Math.max(0, events.nanoTime() - oldest().arrivedAt));
    return new Channel.Pending(held.values().stream().mapToLong(Queue::size).sum(), waited);
  }

  /** Delivers the events that are due, and sees to it that it is called again for the others. */
  private void release() {
    if (timer != null) {
      timer.cancel();
    }
    while (!held.isEmpty()) {
      var change = evictions.nextChange();
      List.copyOf(held.values()).forEach(this::deliverDue);
      if (held.isEmpty()) {
        break;
      }
      var oldest = oldest();
      if (!stopping && bytes <= mostBytes) {
        timer = events.schedule(timeLeft(oldest), this::release);
        releaseAfter(change);
        break;
      }
      if (!events.await(change, timeLeft(oldest))) {
        deliver(oldest);
      }
    }
    noteNextArrival();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // handing a task to a channel does not fail
  private void releaseAfter(CompletableFuture<?> change) {
    if (change != awaited) {
      awaited = change;
      change.thenRun(() -> events.execute(this::release));
    }
  }

  private void deliverDue(Queue<Held> queue) {
    while (!queue.isEmpty() && (timeLeft(queue.element()).isZero() || isInOrder(queue.element()))) {
      deliver(queue.element());
    }
  }

  /** Takes the first event of its sender. */
  private void deliver(Held event) {
    synchronized (this) {
      held.computeIfPresent(
          event.sender,
          (sender, queue) -> {
            queue.remove();
            return queue.isEmpty() ? null : queue;
          });
    }
    bytes -= event.bytes;
    if (!isInOrder(event)) {
      evictions.overtaken(event.sender);
    }
    event.delivery.run();
  }

  private boolean isInOrder(Held event) {
    return event.mark == null || !evictions.isBehind(event.sender, event.mark, event.arrivedAt);
  }

  private Duration timeLeft(Held event) {
    long waited = events.nanoTime() - event.arrivedAt;
    return Duration.ofNanos(Math.max(0, LONGEST_WAIT.toNanos() - waited));
  }

  private Held oldest() {
    return held.values().stream()
        .map(Queue::element)
        .min(Comparator.comparingLong(Held::arrivedAt))
        .orElseThrow();
  }

  /** A channel tells the age of a message only while it waits, as it does behind slow listeners. */
  private void noteNextArrival() {
    var next = events.pending();
    nextArrivedAt = next.messages() == 0 ? null : events.nanoTime() - next.oldest().toNanos();
  }
}
