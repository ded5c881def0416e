package io.memberlist.internal.driver;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The streams that peers keep open to notice when this process ends. No thread reads them, so one
 * that its peer has closed is found only when the next arrives, which is usually its replacement.
 */
final class StandingStreams {

  /** One peer watches a node as a rule, and more while many start. */
  static final int MOST = 32;

  /** Peers close them after a minute. What is older belongs to a machine that has vanished. */
  static final Duration MAX_AGE = Duration.ofMinutes(2);

  private final Deadlines deadlines;
  private final Duration maxAge;
  private final Map<TimedStream, Future<?>> expiries = new ConcurrentHashMap<>();
  private final ReentrantLock sweep = new ReentrantLock();

  StandingStreams(Deadlines deadlines, Duration maxAge) {
    this.deadlines = deadlines;
    this.maxAge = maxAge;
  }

  /** Takes over the stream; false if there is no room. */
  boolean keep(TimedStream stream) {
    boolean added = add(stream);
    // a sweep takes a millisecond per open stream, so a rush of peers must not queue up for it
    if (!sweep.hasQueuedThreads()) {
      releaseEnded(stream);
    }
    return added || add(stream);
  }

  private void releaseEnded(TimedStream newest) {
    sweep.lock();
    try {
      for (var stream : expiries.keySet()) {
        if (stream != newest && stream.isClosedByPeer()) {
          release(stream);
        }
      }
    } finally {
      sweep.unlock();
    }
  }

  private synchronized boolean add(TimedStream stream) {
    if (expiries.size() >= MOST) {
      return false;
    }
    var expiry = deadlines.scheduleAt(System.nanoTime() + maxAge.toNanos(), () -> release(stream));
    if (expiry == null) {
      return false; // the node is shut down
    }
    expiries.put(stream, expiry);
    return true;
  }

  private synchronized void release(TimedStream stream) {
    var expiry = expiries.remove(stream);
    if (expiry != null) {
      expiry.cancel(false);
      stream.close();
    }
  }
}
