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
 * Each sender has its own queue, so its events keep their order and do not delay other senders.
 *
 * <p>{@link #mark} and {@link #pending} are thread-safe. Call the other methods only from the
 * callbacks and tasks of the event channel, which run one at a time.
 */
public final class EventGate {

  /**
   * The longest that a received event waits for its sender's earlier cache evictions to be applied.
   * The time is measured from each event's own arrival, so that the waits of queued events do not
   * add up.
   */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  /**
   * The approximate heap usage of an event that awaits delivery, in addition to its encoded size.
   */
  private static final int OVERHEAD_BYTES = 256;

  private record Held(
      String sender, @Nullable Mark mark, long arrivedAt, int bytes, Runnable delivery) {}

  private final Channel events;
  private final EvictionChannel evictions;

  /**
   * The limit on the total size of held events. Above it, the channel's handler blocks until enough
   * of them are delivered, which applies back pressure to the senders.
   */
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

  /**
   * Returns the bytes to attach to an outgoing event, which identify this instance's latest
   * eviction. They are empty if no eviction has been sent or the node is not running.
   */
  public byte[] mark() {
    var mark = evictions.mark();
    return mark == null ? new byte[0] : mark.encode();
  }

  /**
   * Runs {@code delivery} for a received event, at once or after waiting for its sender's
   * evictions. Every message of the event channel must go through this method.
   *
   * @param mark identifies the sender's last eviction before the event, as encoded by {@link
   *     #mark}; empty if there is no eviction to wait for
   */
  public void add(String sender, byte[] mark, int size, Runnable delivery) {
    long arrivedAt = nextArrivedAt == null ? events.nanoTime() : nextArrivedAt;
    nextArrivedAt = null;
    add(new Held(sender, Mark.decode(mark), arrivedAt, size + OVERHEAD_BYTES, delivery));
  }

  /**
   * Runs a task once the events now queued from this sender have been delivered, or at once if
   * there are none.
   */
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

  /**
   * Switches to blocking mode for the shutdown: this call waits until all held events are
   * delivered, and from now on {@code add} blocks until its event is delivered. A timer cannot
   * deliver them later, because the node drops its timers when it stops.
   */
  public void stopping() {
    stopping = true;
    release();
  }

  /** Delivers all queued events now, without waiting for their senders' cache evictions. */
  public void flush() {
    while (!held.isEmpty()) {
      deliver(oldest());
    }
  }

  /**
   * Delivers the events still held from before the node restarted, without waiting. The node's
   * clock has been reset, so their arrival times are no longer valid.
   */
  public void restarted() {
    stopping = false;
    nextArrivedAt = null;
    flush();
  }

  /** Returns how many received events this gate holds back, and how long the oldest has waited. */
  public synchronized Channel.Pending pending() {
    if (held.isEmpty()) {
      return Channel.Pending.NONE;
    }
    var waited = Duration.ofNanos(Math.max(0, events.nanoTime() - oldest().arrivedAt));
    return new Channel.Pending(held.values().stream().mapToLong(Queue::size).sum(), waited);
  }

  /**
   * Delivers the held events that have finished waiting for their senders' cache evictions, and
   * schedules another call for the rest. While this node is stopping or more than {@link
   * #mostBytes} are held, it waits on the calling thread instead of scheduling a call.
   */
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

  /** Dequeues and delivers an event, which must be at the head of its sender's queue. */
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

  /**
   * Saves the arrival time of the next event in the channel's queue, because the channel no longer
   * reports it once the event is dequeued. The event's time-out, {@link #LONGEST_WAIT}, is measured
   * from that arrival, so that it includes time spent queued behind slow listeners.
   */
  private void noteNextArrival() {
    var next = events.pending();
    nextArrivedAt = next.messages() == 0 ? null : events.nanoTime() - next.oldest().toNanos();
  }
}
