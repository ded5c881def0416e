package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * How long packets have lately waited in queues. One prompt answer shows that the queues are empty,
 * while one late answer may come from a single pause. So it falls at once and rises slowly. Any
 * thread may read it.
 */
final class Lateness {

  /** A path that breaks brings no prompt answer that would end the lateness. */
  private static final long FORGET_AFTER_NANOS = SECONDS.toNanos(5);

  /** Lets a route lose its patience long before the backlog drops its messages. */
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
