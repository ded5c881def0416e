package io.memberlist.simulator;

import java.util.Locale;

/** Signals a failed run. The message names the failure, the virtual time and the seed. */
public final class SimulationFailure extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final long seed;
  private final long atNanos;

  /**
   * Creates a failure.
   *
   * @param atNanos the virtual time of the failure
   */
  public SimulationFailure(String what, long seed, long atNanos) {
    super(
        what
            + String.format(
                Locale.ROOT, " (at %.6f s of the run with seed %d)", atNanos / 1e9, seed));
    this.seed = seed;
    this.atNanos = atNanos;
  }

  /** Returns the seed that reproduces the run. */
  public long seed() {
    return seed;
  }

  /** Returns the virtual time of the failure, in nanoseconds. */
  public long atNanos() {
    return atNanos;
  }
}
