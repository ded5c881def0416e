package io.memberlist.simulator.network;

import io.memberlist.simulator.time.SimClock;

/** A slow link through which all that an endpoint sends has to queue. */
final class Uplink {

  /** A packet that would have to wait longer is dropped, as by a router. */
  private static final long MAX_QUEUE_NANOS = 200_000_000;

  /** A stream queues this much at a time, so that streams share the link with all else. */
  private static final int SLICE_BYTES = 32 * 1024;

  private final SimClock clock;
  private final long bitsPerSecond;
  private long busyUntil;

  Uplink(SimClock clock, long bitsPerSecond) {
    this.clock = clock;
    this.bitsPerSecond = bitsPerSecond;
  }

  boolean isFull() {
    return busyUntil - clock.now() > MAX_QUEUE_NANOS;
  }

  /** Queues bytes, and returns the time until they have left. */
  long queue(int bytes) {
    busyUntil = Math.max(busyUntil, clock.now()) + bytes * 8_000_000_000L / bitsPerSecond;
    return busyUntil - clock.now();
  }

  /** Queues the bytes of a stream, and runs an action when the last has left. */
  void stream(int bytes, Runnable sent) {
    int slice = Math.min(bytes, SLICE_BYTES);
    Runnable next = slice == bytes ? sent : () -> stream(bytes - slice, sent);
    clock.at(clock.now() + queue(slice), next);
  }
}
