package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * An estimate of how long packets have recently waited in queues. It falls at once and rises
 * slowly, because one prompt answer shows that the queues are empty, while one late answer may come
 * from a single pause. Any thread may read it.
 */
final class Lateness {

  /**
   * The estimated queueing delay returns to 0 after this long without a sample. Otherwise it would
   * stay high on a broken network path, where no answer arrives to lower it.
   */
  private static final long FORGET_AFTER_NANOS = SECONDS.toNanos(5);

  /**
   * The upper limit of the estimated queueing delay. A sender waits a multiple of that delay for an
   * answer before it tries a relay or TCP, and that wait must end long before the messages expire.
   */
  private static final long MAX_NANOS = SECONDS.toNanos(8);

  private volatile long nanos;
  private volatile long measuredAt = Link.NEVER;

  void add(long sample, long now) {
    long before = get(now);
    set(Math.min(sample, before + (sample - before) / 8), now);
  }

  void set(long value, long now) {
    nanos = Math.min(value, MAX_NANOS);
    measuredAt = now;
  }

  long get(long now) {
    return measuredAt > now - FORGET_AFTER_NANOS ? nanos : 0;
  }
}
