package io.memberlist.simulator.time;

/** A node's monotonic clock, which has an arbitrary origin and may run fast or slow. */
public final class DriftingClock {

  private static final long BILLION = 1_000_000_000;

  private final long globalStart;
  private final long localStart;
  private final long partsPerBillion;

  /**
   * Creates a clock.
   *
   * @param globalStart the virtual time at which the clock starts
   * @param localStart the clock's first reading, which may be close to overflow
   * @param partsPerBillion how much faster than virtual time the clock runs; negative for slower
   */
  public DriftingClock(long globalStart, long localStart, long partsPerBillion) {
    if (Math.abs(partsPerBillion) > BILLION / 2) {
      throw new IllegalArgumentException(
          "a drift of " + partsPerBillion + " parts per billion is more than half");
    }
    this.globalStart = globalStart;
    this.localStart = localStart;
    this.partsPerBillion = partsPerBillion;
  }

  /** Returns the clock's reading at a virtual time. */
  public long local(long global) {
    return localStart + elapsed(global - globalStart);
  }

  /** Returns the first virtual time at which the clock reads at least {@code local}. */
  public long global(long local) {
    long localElapsed = local - localStart;
    if (partsPerBillion == 0) {
      return globalStart + localElapsed;
    }
    long guess = (long) (localElapsed / (1 + (double) partsPerBillion / BILLION));
    while (elapsed(guess) >= localElapsed) {
      guess -= 64;
    }
    while (elapsed(guess) < localElapsed) {
      guess++;
    }
    return globalStart + guess;
  }

  private long elapsed(long time) {
    if (partsPerBillion == 0) {
      return time;
    }
    long seconds = Math.floorDiv(time, BILLION);
    long rest = Math.floorMod(time, BILLION);
    return time + seconds * partsPerBillion + rest * partsPerBillion / BILLION;
  }
}
