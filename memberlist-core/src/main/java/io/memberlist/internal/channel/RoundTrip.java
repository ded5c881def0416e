package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * The round trip to one peer, by the estimator of RFC 6298. Each repetition of a packet has its own
 * sequence number, so every answer is a valid sample.
 */
final class RoundTrip {

  private static final long FIRST_GUESS_NANOS = MILLISECONDS.toNanos(10);

  /** What an answer takes beyond this is put down to queues, not to distance. */
  private static final long LONGEST_PATH_NANOS = MILLISECONDS.toNanos(300);

  private static final long MAX_LOW_NANOS = MILLISECONDS.toNanos(1000);

  private boolean measured;
  private long smoothed = FIRST_GUESS_NANOS;
  private long variation = FIRST_GUESS_NANOS / 4;
  private long fastest = LONGEST_PATH_NANOS;
  private long low = FIRST_GUESS_NANOS;

  /** Takes a sample, and returns how much later than on an idle path its answer came. */
  long add(long sample) {
    // Without a fresh start, one pause of the peer would slow the next thirty repairs.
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

  /** Returns a time that few answers exceed. */
  long high() {
    return smoothed + 4 * variation;
  }

  /** Returns an estimate that falls at once and rises slowly. */
  long low() {
    return low;
  }
}
