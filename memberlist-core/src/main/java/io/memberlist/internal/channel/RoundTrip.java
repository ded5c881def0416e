package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * Estimates the round-trip time to one peer as in RFC 6298. Each retransmission has its own
 * sequence number, so every answer is a valid sample.
 */
final class RoundTrip {

  private static final long FIRST_GUESS_NANOS = MILLISECONDS.toNanos(10);

  /**
   * The longest round trip that distance alone can explain. Any excess counts as queueing delay.
   */
  private static final long LONGEST_PATH_NANOS = MILLISECONDS.toNanos(300);

  private static final long MAX_LOW_NANOS = MILLISECONDS.toNanos(1000);

  private boolean measured;
  private long smoothed = FIRST_GUESS_NANOS;
  private long variation = FIRST_GUESS_NANOS / 4;
  private long fastest = LONGEST_PATH_NANOS;
  private long low = FIRST_GUESS_NANOS;

  /**
   * Adds a measured round trip, and returns its queueing delay: the excess over {@link #fastest}.
   */
  long add(long sample) {
    // Reset the estimate when a fast answer follows very slow ones. Otherwise one pause of the peer
    // would inflate the time-out for about the next thirty samples.
    boolean queuesHaveDrained = high() > LONGEST_PATH_NANOS && sample < smoothed / 8;
    if (!measured || queuesHaveDrained) {
      measured = true;
      smoothed = sample;
      variation = sample / 2;
    } else {
      variation += (Math.abs(smoothed - sample) - variation) / 4;
      smoothed += (sample - smoothed) / 8;
    }
    low = Math.min(sample, low + (Math.min(sample, MAX_LOW_NANOS) - low) / 8);
    fastest = Math.min(fastest, sample);
    return sample - fastest;
  }

  long smoothed() {
    return smoothed;
  }

  /** Returns an upper estimate of the round-trip time, which few answers exceed. */
  long high() {
    return smoothed + 4 * variation;
  }

  /** Returns a lower estimate of the round-trip time, which falls at once and rises slowly. */
  long low() {
    return low;
  }
}
