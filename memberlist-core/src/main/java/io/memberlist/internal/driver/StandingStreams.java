package io.memberlist.internal.driver;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds the streams that peers keep open to notice when this process ends. No thread reads them, so
 * one that its peer has closed is found only when the next arrives, usually its replacement.
 */
final class StandingStreams {

  /** Three peers watch a node as a rule, and more while many start. */
  static final int CAPACITY = 32;

  /** Peers close their streams after three minutes, so an older one has lost its peer's machine. */
  static final Duration MAX_AGE = Duration.ofMinutes(4);

  private final Deadlines deadlines;
  private final Duration maxAge;
  private final Semaphore slots = new Semaphore(CAPACITY);
  private final Map<TimedStream, Future<?>> expiries = new ConcurrentHashMap<>();
  private final ReentrantLock sweep = new ReentrantLock();

  StandingStreams(Deadlines deadlines, Duration maxAge) {
    this.deadlines = deadlines;
    this.maxAge = maxAge;
  }

  /** Reserves room for {@link #keep}, before the peer is promised it. False if there is none. */
  boolean reserve() {
    // a sweep takes a millisecond per open stream, so a rush of peers must not queue up for it
    if (!sweep.hasQueuedThreads()) {
      releaseClosedByPeer();
    }
    return slots.tryAcquire();
  }

  private void releaseClosedByPeer() {
    sweep.lock();
    try {
      for (var stream : expiries.keySet()) {
        if (stream.isClosedByPeer()) {
          release(stream);
        }
      }
    } finally {
      sweep.unlock();
    }
  }

  /** Takes over a stream for which room was reserved. */
  synchronized void keep(TimedStream stream) {
    var expiry = deadlines.scheduleAt(System.nanoTime() + maxAge.toNanos(), () -> release(stream));
    if (expiry == null) { // the node is shut down
      stream.close();
    } else {
      expiries.put(stream, expiry);
    }
  }

  private synchronized void release(TimedStream stream) {
    var expiry = expiries.remove(stream);
    if (expiry != null) {
      expiry.cancel(false);
      slots.release();
      stream.close();
    }
  }
}
