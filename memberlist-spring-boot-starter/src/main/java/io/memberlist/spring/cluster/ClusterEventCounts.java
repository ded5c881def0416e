package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the cluster events on this node by outcome. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class ClusterEventCounts {

  /**
   * The outcome of a cluster event.
   *
   * @hidden
   */
  public enum Outcome {
    /** Published here. */
    PUBLISHED,
    /** Received for the first time, and given to listeners. */
    RECEIVED,
    /** Received again. */
    DUPLICATE,
    /** Of a type that this application does not declare. */
    UNKNOWN,
    /** Could not be read. */
    INVALID,
    /** Could not be sent to a member, or its transaction ended in doubt. */
    UNSENT,
    /** Dropped because a queue was full. */
    DROPPED,
    /** Not an event but a gap: this application was told that it may have missed some. */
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
