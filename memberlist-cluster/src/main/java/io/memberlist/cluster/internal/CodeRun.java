package io.memberlist.cluster.internal;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One run of a listener or scheduled method on the calling thread. It says which instances run that
 * code, and so whether its puts and clears of a cache are news to the others.
 */
public final class CodeRun implements AutoCloseable {

  /** The instances that run a piece of code. */
  public enum Runners {
    /** Only this one, as for a request. */
    ONE,
    /**
     * Those that were given the work, as for a listener that has asked whether a key is its own, or
     * whose event was addressed to it.
     */
    SOME,
    /** Perhaps all, as for a scheduled method, which may have claimed its work in a database. */
    PERHAPS_ALL,
    /** Certainly all, as for a listener of a cluster event. */
    ALL;

    /** Returns whether each other instance may be doing the same work for itself. */
    public boolean mayBeAll() {
      return this == PERHAPS_ALL || this == ALL;
    }
  }

  private static final ThreadLocal<@Nullable CodeRun> CURRENT = new ThreadLocal<>();
  private static final AtomicLong IDS = new AtomicLong();

  private final @Nullable CodeRun outer = CURRENT.get();
  private Runners runners;
  private long id;

  private CodeRun(Runners runners) {
    this.runners = runners;
  }

  /** Begins a run, which the same thread must close. */
  public static CodeRun begin(Runners runners) {
    var run = new CodeRun(runners);
    CURRENT.set(run);
    return run;
  }

  /** Returns who runs the calling code, or null outside a run. */
  public static @Nullable Runners runners() {
    var run = CURRENT.get();
    return run == null ? null : run.runners;
  }

  /** Notes that the calling code has asked whether some work is for this instance. */
  public static void askedForWork() {
    var run = CURRENT.get();
    if (run != null && run.runners.mayBeAll()) {
      run.runners = Runners.SOME;
    }
  }

  /** Returns a number that no other run and no thread has. Outside a run, it is the thread's. */
  public static long id() {
    var run = CURRENT.get();
    if (run == null) {
      return Thread.currentThread().threadId();
    }
    if (run.id == 0) {
      run.id = IDS.decrementAndGet();
    }
    return run.id;
  }

  @Override
  public void close() {
    CURRENT.set(outer);
  }
}
