package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The latest announced run of each job. A due time up to that one never runs again. */
final class RunHistory {

  static final int MOST_JOBS = 1000;

  /** A run further in the future comes from a broken clock, and must not block its job. */
  private static final long HORIZON_MILLIS = Duration.ofDays(1).toMillis();

  private static final int MOST_IN_A_SERIES = 64;

  private final Channel channel;
  private final Map<String, Run> runs = new LinkedHashMap<>();

  /** The latest due times of each job that this instance has announced, and no other between. */
  private final Map<String, TreeSet<Long>> series = new HashMap<>();

  private boolean warned;

  RunHistory(Channel channel) {
    this.channel = channel;
  }

  /** Returns the latest run of a job if it is for the given due time or a later one. */
  @Nullable Run covering(String job, long due) {
    var run = runs.get(job);
    if (run == null || run.due() < due) {
      return null;
    }
    return run.due() - Math.max(due, channel.now().toEpochMilli()) > HORIZON_MILLIS ? null : run;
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
    add(run);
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

  /** Notes a run. The first announcement of a due time stands until someone reports its end. */
  void add(Run run) {
    var known = covering(run.job(), run.due());
    if (known != null && (known.due() > run.due() || known.ended() || !run.ended())) {
      return;
    }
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
