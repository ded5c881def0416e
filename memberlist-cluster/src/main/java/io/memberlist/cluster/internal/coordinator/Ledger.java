package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.Message.Run;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The latest announced run of each job. A due time up to that one never runs again. */
final class Ledger {

  static final int MOST_JOBS = 1000;

  /** A run further in the future comes from a broken clock, and must not block its job. */
  private static final long HORIZON_MILLIS = Duration.ofDays(1).toMillis();

  private final Channel channel;
  private final Map<String, Run> runs = new LinkedHashMap<>();
  private boolean warned;

  Ledger(Channel channel) {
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
    runs.remove(run.job());
    runs.put(run.job(), run);
    if (runs.size() > MOST_JOBS) {
      runs.remove(runs.keySet().iterator().next());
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
