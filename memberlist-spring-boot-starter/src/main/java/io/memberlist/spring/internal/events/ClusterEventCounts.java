package io.memberlist.spring.internal.events;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the cluster events on this node by outcome. Cache evictions count as events. Thread-safe.
 */
public final class ClusterEventCounts {

  /** The outcome of a cluster event. */
  public enum Outcome {
    /** The event was published by this instance. */
    PUBLISHED,
    /** The event was received for the first time and passed to the listeners. */
    RECEIVED,
    /** The event had already been received. */
    DUPLICATE,
    /** The event has a type that no listener here accepts. */
    UNKNOWN,
    /** The event could not be deserialized. */
    INVALID,
    /** The event could not be sent to a member, or the outcome of its transaction is unknown. */
    UNSENT,
    /** The event was dropped because a queue was full, or this instance stopped before delivery. */
    DROPPED,
    /**
     * The listeners were told that events may have been missed. Counts those notices, not events.
     */
    MISSED;

    /** Returns the name used in metrics. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final AtomicLongArray counts = new AtomicLongArray(Outcome.values().length);

  /** Creates an instance with all values set to zero. */
  public ClusterEventCounts() {}

  /** Adds to the number of events with the given outcome. */
  public void count(Outcome outcome, long number) {
    counts.addAndGet(outcome.ordinal(), number);
  }

  /** Returns the number of events with the given outcome since the application started. */
  public long get(Outcome outcome) {
    return counts.get(outcome.ordinal());
  }
}
