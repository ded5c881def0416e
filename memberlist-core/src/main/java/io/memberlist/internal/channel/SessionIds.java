package io.memberlist.internal.channel;

import java.util.random.RandomGenerator;

/**
 * Generates the ids of one node's sessions. The ids share their upper 32 bits, so that a peer can
 * distinguish a new process from a restarted node object, whose handlers remember what they got.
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
