package io.memberlist.simulator.time;

import java.util.random.RandomGenerator;

/**
 * A SplitMix64 generator. It derives bounded values itself, so that a seed gives the same values on
 * every Java version. Each node and the network have their own stream, so adding a node does not
 * change the values that the others draw.
 */
public final class SimRandom implements RandomGenerator {

  private static final long GAMMA = 0x9e3779b97f4a7c15L;
  private static final double UNIT = 0x1.0p-53;

  private long state;

  /** Creates the generator for one numbered stream of a seed. */
  public SimRandom(long seed, long stream) {
    state = mix(seed + GAMMA) + GAMMA * mix(stream ^ 0x5851f42d4c957f2dL);
  }

  @Override
  public long nextLong() {
    state += GAMMA;
    return mix(state);
  }

  /** Applies SplitMix64's mixing function. */
  public static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /** Returns a uniform value in [0, bound). */
  @Override
  public int nextInt(int bound) {
    return (int) nextLong(bound);
  }

  /** Returns a value in [0, bound), which is uniform except for a bias below bound / 2^63. */
  @Override
  public long nextLong(long bound) {
    if (bound <= 0) {
      throw new IllegalArgumentException("bound must be positive, not " + bound);
    }
    return (nextLong() >>> 1) % bound;
  }

  /** Returns a uniform value in [0, 1). */
  @Override
  public double nextDouble() {
    return (nextLong() >>> 11) * UNIT;
  }

  /** Returns true with the given probability. A probability of 0 consumes no random value. */
  public boolean chance(double probability) {
    return probability > 0 && nextDouble() < probability;
  }

  /** Returns a uniform value in [min, max]. */
  public long between(long min, long max) {
    return max <= min ? min : min + nextLong(max - min + 1);
  }
}
