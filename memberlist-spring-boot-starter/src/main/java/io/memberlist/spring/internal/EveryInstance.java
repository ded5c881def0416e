package io.memberlist.spring.internal;

/**
 * Tells whether the calling thread is in code that every instance runs, such as a listener of a
 * cluster event. What such code puts into a cache is not news to the other instances.
 */
public final class EveryInstance {

  private static final ThreadLocal<Boolean> RUNS = new ThreadLocal<>();

  private EveryInstance() {}

  public static boolean runsThis() {
    return RUNS.get() != null;
  }

  /** Says whether every instance runs the code that follows, and returns the value to restore. */
  public static boolean set(boolean runs) {
    boolean before = runsThis();
    if (runs) {
      RUNS.set(true);
    } else {
      RUNS.remove();
    }
    return before;
  }
}
