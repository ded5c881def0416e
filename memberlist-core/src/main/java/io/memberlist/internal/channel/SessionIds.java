package io.memberlist.internal.channel;

import java.util.random.RandomGenerator;

/**
 * Generates an id for each session (the time from start to shutdown) of one {@code Memberlist}
 * instance. The ids share their upper 32 bits, so that a peer can tell a restarted instance from a
 * new one. That matters because only a restarted instance still has its message handlers, which
 * remember what they have received.
 */
final class SessionIds {

  private static final int HALF = Integer.SIZE;

  private long latest;

  /** Returns a random id for the next session, which is never 0. */
  synchronized long next(RandomGenerator random) {
    long drawn = random.nextLong() | 1;
    latest = latest == 0 ? drawn : (latest >>> HALF << HALF) | (drawn << HALF >>> HALF);
    return latest;
  }

  static boolean ofOneNode(long one, long other) {
    return one >>> HALF == other >>> HALF;
  }
}
