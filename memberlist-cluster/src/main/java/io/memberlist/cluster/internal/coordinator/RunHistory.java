package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The latest announced run of each job. A due time up to that one never runs again, unless a clock
 * that is ahead has put that run in the future.
 */
final class RunHistory {

  static final int MOST_JOBS = 1000;

  private static final int MOST_IN_A_SERIES = 64;

  private final Clocks clocks;
  private final Map<String, Run> runs = new LinkedHashMap<>();

  /** The latest due times of each job that this instance has announced, and no other between. */
  private final Map<String, TreeSet<Long>> series = new HashMap<>();

  private boolean warned;

  RunHistory(Clocks clocks) {
    this.clocks = clocks;
  }

  /** Returns the latest run of a job if it is for the given due time or a later one. */
  @Nullable Run covering(String job, long due) {
    var run = runs.get(job);
    if (run == null || run.due() < due) {
      return null;
    }
    return run.due() > due && clocks.isEarly(run.due()) ? null : run;
  }

  /** Returns whether another announcement than its own keeps a due time from running. */
  boolean ranElsewhere(DueTime time) {
    var run = covering(time.job, time.due);
    return run != null && !run.equals(time.announced);
  }

  /**
   * Returns whether this instance has announced due times on both sides of this one, but not it.
   */
  boolean passedOver(DueTime time) {
    var own = series.get(time.job);
    return own != null
        && own.first() < time.due
        && time.due < own.last()
        && !own.contains(time.due);
  }

  /** Notes a run that this instance announces. */
  void addOwn(Run run) {
    var own = series.getOrDefault(run.job(), new TreeSet<>());
    put(run);
    own.tailSet(run.due()).clear(); // Those are from before the clock was set back.
    own.add(run.due());
    if (own.size() > MOST_IN_A_SERIES) {
      own.pollFirst();
    }
    series.put(run.job(), own);
  }

  boolean isRunning(String job) {
    var run = runs.get(job);
    return run != null && !run.ended();
  }

  boolean knows(String job) {
    return runs.containsKey(job);
  }

  /** Notes an announcement, and returns whether it is the first for its due time. */
  boolean announced(Run run, boolean clockIsBehind) {
    var known = covering(run.job(), run.due());
    if (known == null || (clockIsBehind && known.due() > run.due())) {
      put(run);
      return true;
    }
    return known.equals(run);
  }

  /**
   * Notes the end of a run, or a run in a status. The first announcement of a due time stands until
   * someone reports its end. A run from the future must not displace one that protects its job.
   */
  void add(Run run) {
    var known = runs.get(run.job());
    if (known == null || replaces(run, known)) {
      put(run);
    }
  }

  private boolean replaces(Run run, Run known) {
    if (run.due() == known.due()) {
      return run.ended() && !known.ended();
    }
    boolean early = clocks.isEarly(run.due());
    return early == clocks.isEarly(known.due()) ? run.due() > known.due() : !early;
  }

  private void put(Run run) {
    var before = runs.remove(run.job());
    if (before != null && before.startId() != run.startId()) {
      series.remove(run.job());
    }
    runs.put(run.job(), run);
    if (runs.size() > MOST_JOBS) {
      var oldest = runs.keySet().iterator().next();
      runs.remove(oldest);
      series.remove(oldest);
      if (!warned) {
        warned = true;
        Election.LOG.warn(
            "Only the runs of the latest {} jobs are remembered, so others may run twice after a"
                + " change of coordinator; use fewer job names",
            MOST_JOBS);
      }
    }
  }

  List<Run> all() {
    return List.copyOf(runs.values());
  }
}
