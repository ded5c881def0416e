package io.memberlist.internal.channel;

import java.util.random.RandomGenerator;

/**
 * Numbers the starts of one node. The numbers share their upper half, so that a peer can tell a
 * node that was started again, whose handlers remember what they got, from a new process.
 */
final class SessionIds {

  private static final int HALF = Integer.SIZE;

  private long latest;

  /** Returns a random number for the next start, which is never 0. */
  synchronized long next(RandomGenerator random) {
    long drawn = random.nextLong() | 1;
    latest = latest == 0 ? drawn : (latest >>> HALF << HALF) | (drawn << HALF >>> HALF);
    return latest;
  }

  static boolean ofOneNode(long one, long other) {
    return one >>> HALF == other >>> HALF;
  }
}
