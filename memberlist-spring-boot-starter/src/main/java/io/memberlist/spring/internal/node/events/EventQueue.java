package io.memberlist.spring.internal.node.events;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.event.EventOrigin;
import io.memberlist.spring.event.MemberlistEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of consecutively numbered events awaiting publication. The lifecycle beans share it so
 * that they need not depend on one another. A backlog is logged. When the queue is full, further
 * membership changes wait in the node, which coalesces those that cancel out.
 */
public final class EventQueue {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.events");
  private static final int DEFAULT_CAPACITY = 8192;

  /**
   * How long a membership change waits for space in the queue. The wait is limited because a
   * listener may be waiting for the node.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /**
   * Creates an event from its {@link EventOrigin}: the node, sequence number and time. Must not
   * throw.
   */
  @FunctionalInterface
  public interface EventFactory extends Function<EventOrigin, MemberlistEvent> {}

  /**
   * A queued event. The event object is created only on delivery, because it needs the node bean,
   * which may not exist yet and which the queueing thread must not wait for.
   */
  record PendingEvent(long sequence, Instant at, EventFactory event) {
    MemberlistEvent create(Memberlist source) {
      return event.apply(new EventOrigin(source, sequence, at));
    }
  }

  private final BlockingQueue<Optional<PendingEvent>> pending = new LinkedBlockingQueue<>();
  private final boolean enabled;
  private final int warnSize;
  private final int limit;
  private long sequence;
  private long undelivered;
  private boolean warned;
  private volatile boolean ended;

  /**
   * Creates an empty queue.
   *
   * @param properties determine whether events are enabled and the backlog size to warn at
   */
  public EventQueue(MemberlistProperties properties) {
    this(properties.getEvents().isEnabled(), properties.getEvents().getWarnQueueSize());
  }

  EventQueue(boolean enabled, int warnSize) {
    this(enabled, warnSize, Math.max(DEFAULT_CAPACITY, 2 * warnSize));
  }

  EventQueue(boolean enabled, int warnSize, int limit) {
    this.enabled = enabled;
    this.warnSize = warnSize;
    this.limit = limit;
  }

  /**
   * Adds a membership change. If the queue is full, this first blocks the node's callback thread
   * for up to {@link #MAX_WAIT}.
   */
  void addChange(EventFactory event) {
    try {
      awaitAtMost(limit - 1, MAX_WAIT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    add(event);
  }

  /**
   * Adds an event even if the queue is full. Does nothing if events are disabled or after {@link
   * #addLast}.
   */
  public synchronized void add(EventFactory event) {
    if (!enabled || ended) {
      return;
    }
    pending.add(Optional.of(new PendingEvent(++sequence, Instant.now(), event)));
    undelivered++;
    boolean backlog = pending.size() >= warnSize;
    if (backlog && !warned) {
      log.warn("{} events are queued behind a slow listener", pending.size());
    }
    warned = backlog;
  }

  /**
   * Adds the final event when the application closes. Later events are ignored, although the node
   * may keep running for a while.
   */
  public synchronized void addLast(EventFactory event) {
    add(event);
    ended = true;
  }

  /** Returns whether the final event has been added with {@link #addLast}. */
  public boolean hasEnded() {
    return ended;
  }

  /** Ends delivery after the events that are already queued. */
  void endDelivery() {
    pending.add(Optional.empty());
  }

  /** Waits for the next event. An empty result ends delivery. */
  Optional<PendingEvent> take() throws InterruptedException {
    return pending.take();
  }

  int size() {
    return pending.size();
  }

  /** Drops all queued events and returns their number. */
  int clear() {
    var dropped = new ArrayList<Optional<PendingEvent>>();
    pending.drainTo(dropped);
    int count = (int) dropped.stream().filter(Optional::isPresent).count();
    markFinished(count);
    return count;
  }

  /** Records that this many events were delivered or dropped. */
  synchronized void markFinished(int count) {
    undelivered -= count;
    notifyAll();
  }

  /** Waits until every event is delivered or dropped. Returns false on timeout. */
  boolean awaitFinished(Duration limit) throws InterruptedException {
    return awaitAtMost(0, limit);
  }

  private synchronized boolean awaitAtMost(int count, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (long remaining = timeout.toNanos();
        undelivered > count;
        remaining = deadline - System.nanoTime()) {
      if (remaining <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, Math.max(remaining, 1_000_000));
    }
    return true;
  }
}
